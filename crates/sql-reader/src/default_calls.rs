//! The calls of a file that has no `-- run:` line.

use super::lexer::Lexeme;
use super::{Part, Read, refuse};
use faultline_sql::tree::MAX_CALLS;

/// Makes two `-- run:` lines for each transaction without parameters.
pub(super) fn twice_each(transactions: &[(String, Vec<String>, &Part)]) -> Read<Vec<Lexeme>> {
    let mut lines = Vec::new();
    for (name, _, part) in transactions.iter().filter(|(_, parameters, _)| parameters.is_empty()) {
        let line = Lexeme { text: format!("{name}()"), ..part.head.clone() };
        lines.extend([line.clone(), line]);
    }
    match lines.len() {
        0 => refuse(
            "Nothing calls a transaction. Add a line such as `-- run: withdraw(80)` for each client.",
            "没有调用任何事务。请为每个客户端加一行，例如 `-- run: withdraw(80)`。",
            &[],
        ),
        1..=MAX_CALLS => Ok(lines),
        calls => refuse(
            "Running each transaction twice takes {} calls, and the limit is {}. Choose the calls with lines such as `-- run: {}`.",
            "每个事务执行两次需要 {} 次调用，而上限是 {} 次。请自己指定调用，例如加一行 `-- run: {}`。",
            &[&calls.to_string(), &MAX_CALLS.to_string(), &lines[0].text],
        ),
    }
}
