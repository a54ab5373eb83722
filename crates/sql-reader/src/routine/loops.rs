//! Reads each kind of loop as blocks around a [`Statement::Repeat`], and lays out its turns one after another.

use super::super::lexer::{Lexeme, after, spelled};
use super::builder::Builder;
use super::condition::NULL_NOT_ALLOWED;
use super::cursors::Cursor;
use super::phrase::{
    Phrase, begins, cut, eat, expect, find, mentions, path, unexpected, until, variable, written,
};
use super::sums::{is_forgotten, only_adds};
use super::syntax::{Block, Body, Reader, Statement, targets};
use super::{Read, refuse, unmodelled};
use faultline_sql::tree::{Engine, Kept, Refusal, Step};

/// The most turns of a loop. It is also the number of rows that PL/pgSQL's `FOR` fetches at first.
pub(super) const MAX_TURNS: usize = 10;

/// The steps after which a loop gets no further turn, and the same for a loop inside another.
const BUDGETS: [usize; 2] = [1500, 120];

/// A loop or a labelled block around the statement that is being read.
pub(super) struct Scope {
    pub label: String,
    pub is_loop: bool,
    /// Whether leaving it sets `FOUND`.
    pub sets_found: bool,
}

/// The parts of a loop besides its body.
#[derive(Default)]
struct Head {
    declarations: Vec<Statement>,
    /// The statements that begin each turn, and may leave the loop.
    tests: Vec<Statement>,
    /// The block of one turn.
    turn: Block,
    closing: Vec<Statement>,
}

/// Names the block of one turn, which `CONTINUE` and `ITERATE` leave.
fn turn_of(label: &str) -> String {
    format!("{label} turn")
}

fn at(line: u32, statements: impl IntoIterator<Item = Statement>) -> Body {
    statements.into_iter().map(|statement| (line, statement)).collect()
}

/// Makes an `IF` that leaves a loop unless `test` holds.
fn leave_unless(test: Phrase, label: &str, line: u32) -> Statement {
    let leave = at(line, [Statement::Leave(label.to_owned())]);
    Statement::If(vec![(test.to_vec(), Vec::new())], leave, Vec::new())
}

fn declared(name: &str, of_type: &str, value: Vec<Lexeme>, line: u32) -> [Statement; 2] {
    let of_type = written(of_type, &[], line);
    [Statement::Declare(name.to_owned(), of_type), Statement::Assign(name.to_owned(), value)]
}

impl Reader<'_> {
    /// Reads a loop, from its first word to the label after its end.
    pub(super) fn repetition(&mut self, given: Option<String>) -> Read<Statement> {
        let (first, line, is_mysql) = (&self.rest[0], self.line(), self.engine == Engine::MySql);
        let label = given.clone().unwrap_or_else(|| format!("loop {}", self.scopes.len()));
        let mut head = Head::default();
        if self.eat("WHILE") {
            let test = until(&mut self.rest, if is_mysql { "DO" } else { "LOOP" })?;
            head.tests.push(leave_unless(test, &label, line));
        } else if !is_mysql && self.eat("FOR") {
            head = self.range(&label)?;
        } else if !(self.eat("LOOP") || is_mysql && self.eat("REPEAT")) {
            return unmodelled(first.text.to_uppercase());
        }
        let sets_found = first.is("FOR") && mentions(self.whole, "FOUND");
        if sets_found {
            let (name, truth) = (format!("({label} ran)"), |word| written(word, &[], line));
            head.declarations.extend(declared(&name, "BOOLEAN", truth("FALSE"), line));
            head.closing.push(Statement::Assign("found".to_owned(), vec![variable(&name, first)]));
            head.tests.push(Statement::Assign(name, truth("TRUE")));
        }
        self.scopes.push(Scope { label: label.clone(), is_loop: true, sets_found });
        (head.turn.label, head.turn.body) = (Some(turn_of(&label)), self.body()?);
        self.scopes.pop();
        if first.is("REPEAT") {
            let line = self.line();
            expect(&mut self.rest, "UNTIL")?;
            let Some(end) = find(self.rest, "END") else { return unexpected(self.rest) };
            let (test, leave) = (self.rest[..end].to_vec(), Statement::Leave(label.clone()));
            let stop = Statement::If(vec![(test, at(line, [leave]))], Vec::new(), Vec::new());
            head.turn.body.push((line, stop));
            self.rest = &self.rest[end..];
        }
        expect(&mut self.rest, "END")?;
        expect(&mut self.rest, if is_mysql { &first.text } else { "LOOP" })?;
        self.eat_label(given.as_ref());
        if let (Some(Statement::Open(cursor)), Some(Statement::Fetch(_, row, _))) =
            (head.declarations.first_mut(), head.tests.first())
            && !self.scopes.iter().any(|outer| outer.is_loop)
            && only_adds(&head.turn.body, row)
            && is_forgotten(row, self.whole, self.rest)
        {
            cursor.kept = Kept::Terms;
        }
        let turn = at(line, head.tests.into_iter().chain([Statement::Block(head.turn)]));
        let body = at(line, [Statement::Repeat(turn)]);
        let turns = Statement::Block(Block { label: Some(label), body, ..Block::default() });
        Ok(Statement::Block(Block {
            declarations: at(line, head.declarations),
            body: at(line, std::iter::once(turns).chain(head.closing)),
            ..Block::default()
        }))
    }

    /// Reads what a `FOR` goes through: numbers, or the rows of a query.
    fn range(&mut self, label: &str) -> Read<Head> {
        let (line, mut head) = (self.line(), Head::default());
        let into = targets(&mut self.rest)?;
        expect(&mut self.rest, "IN")?;
        let mut source = until(&mut self.rest, "LOOP")?;
        let [sign, order] = if eat(&mut source, "REVERSE") { ["-", ">="] } else { ["+", "<="] };
        if let (Some((first, last)), [name]) = (cut(source, ".."), &into[..]) {
            if first.is_empty() || last.is_empty() || find(last, "BY").is_some() {
                return unmodelled(format!("FOR {name} IN … .. … BY"));
            }
            // The bounds are computed once, and the body cannot change the count.
            let [next, end] = ["next", "last"].map(|role| format!("({role} of {label})"));
            head.declarations.extend(declared(&next, "INT", first.to_vec(), line));
            head.declarations.extend(declared(&end, "INT", last.to_vec(), line));
            let [now, end] = [&next, &end].map(|name| [variable(name, &source[0])]);
            let lacks_bound = written("{} IS NULL OR {} IS NULL", &[&now, &end], line);
            let fail = at(line, [Statement::Raise(Some(NULL_NOT_ALLOWED.to_owned()))]);
            head.declarations.push(Statement::If(
                vec![(lacks_bound, fail)],
                Vec::new(),
                Vec::new(),
            ));
            let test = written(&format!("{{}} {order} {{}}"), &[&now, &end], line);
            head.tests.push(leave_unless(&test, label, line));
            let step = Statement::Assign(next, written(&format!("{{}} {sign} 1"), &[&now], line));
            let counter = declared(name, "INT", now.to_vec(), line);
            head.turn.declarations = at(line, counter.into_iter().chain([step]));
            head.turn.counter = Some(name.clone());
            return Ok(head);
        }
        let query = match after(source, "(").and_then(|inner| cut(inner, ")")) {
            Some((query, [])) => query,
            _ if begins(source, "SELECT WITH INSERT UPDATE DELETE") => source,
            _ => return unmodelled(format!("FOR {} IN {}", into[0], spelled(source))),
        };
        let cursor = self.cursor(&into[0], query);
        head.tests.push(Statement::Fetch(cursor.number, into, Some(label.to_owned())));
        head.declarations.push(Statement::Open(cursor));
        Ok(head)
    }

    /// Reads `LEAVE` and `ITERATE`, or `EXIT` and `CONTINUE` with their `WHEN`.
    pub(super) fn departure(&self, sentence: Phrase) -> Read<Vec<Statement>> {
        let (line, goes_on) = (sentence[0].line, begins(sentence, "ITERATE CONTINUE"));
        let (mut name, test) = cut(&sentence[1..], "WHEN").unwrap_or((&sentence[1..], &[]));
        let label = (!name.is_empty()).then(|| path(&mut name)).transpose()?;
        if !name.is_empty() || self.engine == Engine::MySql && (label.is_none() || !test.is_empty())
        {
            return unexpected(sentence);
        }
        let is_meant = |scope: &Scope| match &label {
            Some(label) => scope.label == *label && (scope.is_loop || !goes_on),
            None => scope.is_loop,
        };
        let Some(place) = self.scopes.iter().rposition(is_meant) else {
            return refuse(
                "`{}` fits no loop or block around this line. Check its label.",
                "这一行外面没有与 `{}` 对应的循环或块。请检查标签。",
                &[&spelled(sentence)],
            );
        };
        let (label, mut statements) = (&self.scopes[place].label, Vec::new());
        if self.scopes[place + 1..].iter().any(|inner| inner.sets_found) {
            statements.push(Statement::Assign("found".to_owned(), written("TRUE", &[], line)));
        }
        statements.push(Statement::Leave(if goes_on { turn_of(label) } else { label.clone() }));
        Ok(match test {
            [] => statements,
            _ => vec![Statement::If(
                vec![(test.to_vec(), at(line, statements))],
                Vec::new(),
                Vec::new(),
            )],
        })
    }

    /// Notes the query of a cursor or a `FOR`.
    pub(super) fn cursor(&mut self, name: &str, query: Phrase) -> Cursor {
        let (number, name) = (self.cursors.len(), name.to_owned());
        self.cursors.push(Cursor { number, name, query: query.to_vec(), kept: Kept::Sequence });
        self.cursors[number].clone()
    }

    pub(super) fn declared_cursor(&self, name: Phrase) -> Read<Cursor> {
        let is_meant = |cursor: &&Cursor| matches!(name, [name] if name.text.eq_ignore_ascii_case(&cursor.name));
        match self.cursors.iter().rfind(is_meant) {
            Some(cursor) => Ok(cursor.clone()),
            None if name.is_empty() => unexpected(self.rest),
            None => unmodelled(spelled(name)),
        }
    }
}

impl<'b> Builder<'b> {
    /// Lays out a loop. One more copy than it may have turns finds that it has ended.
    pub(super) fn repeat(&mut self, turn: &'b Body) {
        let (line, start, problems) = (self.line, self.steps.len(), self.findings.refusals.len());
        let was_in_loop = std::mem::replace(&mut self.context.is_in_loop, true);
        let mut turns = 0;
        loop {
            self.body(turn);
            if turns == MAX_TURNS
                || turns >= 2 && self.steps.len() - start > BUDGETS[usize::from(was_in_loop)]
                || self.findings.refusals.len() > problems
            {
                break;
            }
            turns += 1;
        }
        (self.line, self.context.is_in_loop) = (line, was_in_loop);
        self.push(Step::Refuse(Refusal::new(
            "This loop can take more than {} turns, which is not modelled. Use fewer rows or a smaller count. If it waits or retries, give it a limit.",
            "这个循环可能超过 {} 轮，模型不支持。请减少行数或次数；如果它是在等待或重试，请给它加上限。",
            &[&turns.to_string()],
        )));
    }
}
