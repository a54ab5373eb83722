//! Refuses programs that are nested so deeply that to read them would overflow the stack.

use ruff_python_ast::token::TokenKind;
use ruff_python_parser::{Mode, lexer};

/// Blocks, brackets, operators and dots inside each other.
const DEEPEST: usize = 150;

/// Finds an offset in the first line that is too deep.
pub(super) fn too_deep(text: &str) -> Option<u32> {
    if !is_too_deep(text) {
        return None;
    }
    let ends: Vec<usize> = text.match_indices('\n').map(|(at, _)| at).collect();
    let line = ends.partition_point(|end| !is_too_deep(&text[..*end]));
    Some(*ends.get(line).unwrap_or(&text.len()) as u32)
}

/// Every operator counts as a level of its own, until a comma or the end of its line.
fn is_too_deep(text: &str) -> bool {
    let mut lexer = lexer::lex(text, Mode::Module);
    let (mut brackets, mut blocks, mut depth) = (Vec::new(), 0usize, 0);
    loop {
        match lexer.next_token() {
            TokenKind::EndOfFile => return false,
            TokenKind::Newline => {
                brackets.clear();
                depth = 0;
            }
            TokenKind::Indent => blocks += 1,
            TokenKind::Dedent => blocks = blocks.saturating_sub(1),
            TokenKind::Comma => depth = brackets.last().map_or(0, |outside| outside + 1),
            TokenKind::Lpar | TokenKind::Lsqb | TokenKind::Lbrace => {
                brackets.push(depth);
                depth += 1;
            }
            TokenKind::Rpar | TokenKind::Rsqb | TokenKind::Rbrace => {
                depth = brackets.pop().unwrap_or(0);
            }
            TokenKind::Identifier | TokenKind::Int | TokenKind::Float | TokenKind::String => {}
            TokenKind::Comment | TokenKind::NonLogicalNewline => {}
            _ => depth += 1,
        }
        if depth + blocks > DEEPEST {
            return true;
        }
    }
}
