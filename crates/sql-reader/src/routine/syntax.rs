//! The blocks, branches and statements of a routine's body. SQL and expressions stay lexemes.

use super::super::lexer::{Lexeme, after, is_phrase, spelled};
use super::super::tokens::too_deep;
use super::condition::{self, Condition};
use super::cursors::Cursor;
use super::loops::Scope;
use super::phrase::{
    Phrase, begins, cut, eat, expect, find, list, name_of, path, unexpected, until, written,
};
use super::{Read, unmodelled};
use faultline_sql::tree::{Engine, MAX_NESTING};

/// Statements with their lines.
pub(super) type Body = Vec<(u32, Statement)>;

pub(super) enum Statement {
    /// A variable, and its type.
    Declare(String, Vec<Lexeme>),
    Assign(String, Vec<Lexeme>),
    Sql(Query),
    /// A value that only the client or the log gets.
    Output(Vec<Lexeme>),
    /// Conditions with their branches, the `ELSE`, and the operand of a `CASE`.
    If(Vec<(Vec<Lexeme>, Body)>, Body, Vec<Lexeme>),
    Block(Block),
    Leave(String),
    /// The turn of a loop, which only a `Leave` ends.
    Repeat(Body),
    Open(Cursor),
    /// A cursor's number, the variables for its next row, and the label of the `FOR` that ends without one.
    Fetch(usize, Vec<String>, Option<String>),
    Close(usize),
    /// A `RETURN`, whose value may be empty.
    Return(Vec<Lexeme>),
    /// An error, by its SQLSTATE; `None` for the one that is being handled.
    Raise(Option<String>),
}

/// A statement of SQL, with its `INTO` taken out.
#[derive(Clone, Default)]
pub(super) struct Query {
    pub sql: Vec<Lexeme>,
    pub into: Vec<String>,
    pub is_strict: bool,
    /// Whether the `INTO` stands for `@name := …`.
    pub keeps_last_row: bool,
    /// Whether the body has `PERFORM` or `DO` in place of its `SELECT`.
    pub is_performed: bool,
    /// Whether its rows are those of the function.
    pub is_returned: bool,
}

#[derive(Default)]
pub(super) struct Block {
    pub label: Option<String>,
    /// The variable of a `FOR` over numbers, which hides an outer one of its name.
    pub counter: Option<String>,
    pub declarations: Body,
    pub body: Body,
    pub handlers: Vec<Handler>,
}

pub(super) struct Handler {
    pub line: u32,
    pub conditions: Vec<Condition>,
    /// Whether this is MySQL's `CONTINUE`. Any other handler leaves its block.
    pub continues: bool,
    pub body: Body,
}

/// Lists the statements of a body at any depth.
pub(super) fn flattened(body: &Body) -> Vec<&Statement> {
    let mut all = Vec::new();
    for (_, statement) in body {
        all.push(statement);
        let inner: Vec<&Body> = match statement {
            Statement::If(branches, otherwise, _) => {
                branches.iter().map(|(_, body)| body).chain([otherwise]).collect()
            }
            Statement::Block(block) => {
                let handlers = block.handlers.iter().map(|handler| &handler.body);
                handlers.chain([&block.declarations, &block.body]).collect()
            }
            Statement::Repeat(turn) => vec![turn],
            _ => Vec::new(),
        };
        all.extend(inner.into_iter().flat_map(flattened));
    }
    all
}

pub(super) fn read(lexemes: Phrase, engine: Engine) -> Read<Body> {
    let (scopes, cursors) = Default::default();
    let mut reader = Reader { whole: lexemes, rest: lexemes, engine, depth: 0, scopes, cursors };
    let body = reader.body()?;
    if reader.rest.is_empty() { Ok(body) } else { unexpected(reader.rest) }
}

pub(super) struct Reader<'l> {
    pub whole: Phrase<'l>,
    pub rest: Phrase<'l>,
    pub engine: Engine,
    depth: usize,
    pub scopes: Vec<Scope>,
    pub cursors: Vec<Cursor>,
}

impl<'l> Reader<'l> {
    pub(super) fn eat(&mut self, words: &str) -> bool {
        eat(&mut self.rest, words)
    }

    /// Passes the label that may follow an `END`.
    pub(super) fn eat_label(&mut self, label: Option<&String>) {
        if label.is_some() && self.rest.first().and_then(name_of).as_ref() == label {
            self.rest = &self.rest[1..];
        }
    }

    pub(super) fn line(&self) -> u32 {
        self.rest.first().map_or(0, |first| first.line)
    }

    /// Takes the lexemes before the next semicolon, and passes that too.
    fn sentence(&mut self) -> Phrase<'l> {
        let sentence = self.rest.split(|lexeme| lexeme.is(";")).next().unwrap_or_default();
        self.rest = self.rest.get(sentence.len() + 1..).unwrap_or_default();
        sentence
    }

    pub(super) fn body(&mut self) -> Read<Body> {
        let mut body = Vec::new();
        while !self.rest.is_empty()
            && !begins(self.rest, "END ELSE ELSIF ELSEIF WHEN EXCEPTION UNTIL")
        {
            body.extend(self.nested(Self::statement)?);
        }
        Ok(body)
    }

    /// Reads with `rule` one level deeper, and adds the line.
    fn nested(&mut self, rule: fn(&mut Self) -> Read<Vec<Statement>>) -> Read<Body> {
        let line = self.line();
        if self.depth > MAX_NESTING + 1 {
            return Err(too_deep().at(line));
        }
        self.depth += 1;
        let statements = rule(self).map_err(|refusal| refusal.at(line))?;
        self.depth -= 1;
        Ok(statements.into_iter().map(|statement| (line, statement)).collect())
    }

    fn statement(&mut self) -> Read<Vec<Statement>> {
        let mut label = None;
        if self.eat("< <") {
            label = Some(path(&mut self.rest)?);
            expect(&mut self.rest, "> >")?;
        } else if let [name, colon, later @ ..] = self.rest
            && colon.is(":")
        {
            (label, self.rest) = (name_of(name), later);
        }
        let departures =
            if self.engine == Engine::MySql { "LEAVE ITERATE" } else { "EXIT CONTINUE" };
        let statement = if begins(self.rest, "LOOP WHILE REPEAT FOR FOREACH") {
            self.repetition(label)?
        } else if begins(self.rest, departures) {
            let sentence = self.sentence();
            return self.departure(sentence);
        } else if self.engine == Engine::MySql && begins(self.rest, "OPEN FETCH CLOSE") {
            return self.use_of_cursor().map(|statement| vec![statement]);
        } else if begins(self.rest, "BEGIN DECLARE") {
            self.block(label)?
        } else if self.eat("IF") {
            self.branches(None)?
        } else if self.eat("CASE") {
            let operand = until(&mut self.rest, "WHEN")?;
            self.branches(Some(operand))?
        } else {
            return simple(self.sentence(), self.engine);
        };
        if !self.rest.is_empty() {
            expect(&mut self.rest, ";")?;
        }
        Ok(vec![statement])
    }

    fn block(&mut self, label: Option<String>) -> Read<Statement> {
        let (outer, mut block) = (self.scopes.len(), Block { label, ..Block::default() });
        let scope = |label| Scope { label, is_loop: false, sets_found: false };
        self.scopes.extend(block.label.clone().map(scope));
        let is_postgres = self.engine == Engine::Postgres;
        while is_postgres && !begins(self.rest, "BEGIN") {
            if !self.eat("DECLARE") {
                block.declarations.extend(self.nested(Self::declaration)?);
            }
        }
        expect(&mut self.rest, "BEGIN")?;
        while !is_postgres && self.eat("DECLARE") {
            let (line, continues) = (self.line(), self.eat("CONTINUE HANDLER FOR"));
            if continues || self.eat("EXIT HANDLER FOR") {
                let conditions = condition::list(&mut self.rest, self.engine)?;
                block.handlers.push(Handler {
                    line,
                    conditions,
                    continues,
                    body: self.nested(Self::statement)?,
                });
            } else {
                block.declarations.extend(self.nested(Self::declaration)?);
            }
        }
        block.body = self.body()?;
        let has_handlers = is_postgres && self.eat("EXCEPTION");
        while has_handlers && self.eat("WHEN") {
            let (line, conditions) = (self.line(), condition::list(&mut self.rest, self.engine)?);
            expect(&mut self.rest, "THEN")?;
            block.handlers.push(Handler { line, conditions, continues: false, body: self.body()? });
        }
        expect(&mut self.rest, "END")?;
        self.eat_label(block.label.as_ref());
        self.scopes.truncate(outer);
        Ok(Statement::Block(block))
    }

    /// Reads `OPEN`, `FETCH` or `CLOSE`.
    fn use_of_cursor(&mut self) -> Read<Statement> {
        let sentence = self.sentence();
        let mut rest = &sentence[1..];
        if begins(sentence, "OPEN") {
            return self.declared_cursor(rest).map(Statement::Open);
        } else if begins(sentence, "CLOSE") {
            return Ok(Statement::Close(self.declared_cursor(rest)?.number));
        }
        _ = [eat(&mut rest, "NEXT"), eat(&mut rest, "FROM")];
        let cursor = self.declared_cursor(until(&mut rest, "INTO")?)?;
        let into = targets(&mut rest)?;
        if rest.is_empty() {
            Ok(Statement::Fetch(cursor.number, into, None))
        } else {
            unexpected(rest)
        }
    }

    fn declaration(&mut self) -> Read<Vec<Statement>> {
        let mut rest = self.sentence();
        let names = targets(&mut rest)?;
        if self.engine == Engine::MySql && eat(&mut rest, "CURSOR FOR") {
            self.cursor(&names[0], rest);
            return Ok(Vec::new());
        }
        eat(&mut rest, "CONSTANT");
        let (of_type, value) = cut(rest, "DEFAULT := =").unwrap_or((rest, &[]));
        if let Some(nth) = find(of_type, "CURSOR REFCURSOR CONDITION ALIAS NOT") {
            return unmodelled(format!(
                "DECLARE … {}",
                spelled(&of_type[nth..of_type.len().min(nth + 2)])
            ));
        }
        let mut statements = Vec::new();
        for name in names {
            statements.push(Statement::Declare(name.clone(), of_type.to_vec()));
            statements.extend((!value.is_empty()).then(|| Statement::Assign(name, value.to_vec())));
        }
        Ok(statements)
    }

    /// Reads an `IF`, or a `CASE` with its operand, from the first condition on.
    fn branches(&mut self, case: Option<Phrase>) -> Read<Statement> {
        let (mut branches, line) = (Vec::new(), self.line());
        let further: &[&str] = if case.is_some() { &["WHEN"] } else { &["ELSIF", "ELSEIF"] };
        while branches.is_empty() || further.iter().any(|word| self.eat(word)) {
            let (line, test) = (self.line(), until(&mut self.rest, "THEN")?);
            let test = match case {
                Some(operand) if operand.iter().any(|word| word.is("SELECT")) => {
                    return unmodelled("CASE (SELECT …)");
                }
                Some(operand @ [_, ..]) => written("({}) IN ({})", &[operand, test], line),
                _ => test.to_vec(),
            };
            branches.push((test, self.body()?));
        }
        let otherwise = match case {
            _ if self.eat("ELSE") => self.body()?,
            Some(_) => vec![(line, Statement::Raise(Some(condition::CASE_NOT_FOUND.to_owned())))],
            None => Vec::new(),
        };
        expect(&mut self.rest, if case.is_some() { "END CASE" } else { "END IF" })?;
        Ok(Statement::If(branches, otherwise, case.unwrap_or_default().to_vec()))
    }
}

pub(super) fn targets(rest: &mut Phrase) -> Read<Vec<String>> {
    let mut names = vec![path(rest)?];
    while eat(rest, ",") {
        names.push(path(rest)?);
    }
    Ok(names)
}

fn assignment(mut rest: Phrase) -> Option<(String, Phrase)> {
    let name = path(&mut rest)
        .ok()
        .filter(|name| !["autocommit", "innodb_lock_wait_timeout"].contains(&name.as_str()))?;
    (eat(&mut rest, ":=") || eat(&mut rest, "=")).then_some((name, rest))
}

/// Reads a statement that has no others inside.
fn simple(sentence: Phrase, engine: Engine) -> Read<Vec<Statement>> {
    let (mut rest, is_mysql) = (sentence, engine == Engine::MySql);
    let Some(&Lexeme { line, .. }) = sentence.first() else { return Ok(Vec::new()) };
    let assignments =
        |items| list(items, ",").into_iter().map(assignment).collect::<Option<Vec<_>>>();
    let set = if is_mysql { after(sentence, "SET") } else { Some(sentence) };
    Ok(if let Some(all) = set.and_then(assignments) {
        all.into_iter().map(|(name, value)| Statement::Assign(name, value.to_vec())).collect()
    } else if ["NULL", "SHOW ERRORS", "SHOW WARNINGS"].iter().any(|idle| is_phrase(sentence, idle))
    {
        Vec::new()
    } else if eat(&mut rest, "RETURN QUERY") {
        vec![Statement::Sql(Query { sql: rest.to_vec(), is_returned: true, ..Query::default() })]
    } else if eat(&mut rest, "RETURN NEXT") {
        vec![Statement::Output(rest.to_vec())]
    } else if eat(&mut rest, "RETURN") {
        vec![Statement::Return(rest.to_vec())]
    } else if eat(&mut rest, if is_mysql { "DO" } else { "PERFORM" }) {
        let sql = written("SELECT {}", &[rest], line);
        vec![Statement::Sql(Query { sql, is_performed: true, ..Query::default() })]
    } else if eat(&mut rest, "GET") {
        _ = eat(&mut rest, "CURRENT") || eat(&mut rest, "STACKED");
        expect(&mut rest, "DIAGNOSTICS")?;
        let items = after(rest, "CONDITION").and_then(|rest| rest.get(1..)).unwrap_or(rest);
        let Some(all) = assignments(items) else { return unexpected(items) };
        let value = |item: Phrase| {
            if is_phrase(item, "ROW_COUNT") {
                written("ROW_COUNT()", &[], line)
            } else {
                item.to_vec()
            }
        };
        all.into_iter().map(|(name, item)| Statement::Assign(name, value(item))).collect()
    } else if begins(sentence, if is_mysql { "SIGNAL RESIGNAL" } else { "RAISE" }) {
        let values = condition::reported(sentence)?.into_iter();
        let mut statements: Vec<_> =
            values.map(|value| Statement::Output(value.to_vec())).collect();
        if !begins(&sentence[1..], "DEBUG LOG INFO NOTICE WARNING") {
            statements.push(Statement::Raise(condition::raised(sentence)?));
        }
        statements
    } else {
        vec![query(sentence)?]
    })
}

fn query(sentence: Phrase) -> Read<Statement> {
    let start = if begins(sentence, "SELECT") { Some(0) } else { find(sentence, "RETURNING") };
    let Some(into) = start.and_then(|start| Some(start + find(&sentence[start..], "INTO")?)) else {
        return Ok(Statement::Sql(Query { sql: sentence.to_vec(), ..Query::default() }));
    };
    let mut rest = &sentence[into + 1..];
    let (is_strict, names) = (eat(&mut rest, "STRICT"), targets(&mut rest)?);
    let (sql, keeps_last_row) = ([&sentence[..into], rest].concat(), sentence[into].is_implied);
    Ok(Statement::Sql(Query { sql, into: names, is_strict, keeps_last_row, ..Query::default() }))
}
