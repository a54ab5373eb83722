//! The header of a routine: its parameters and options, and the arguments that a call gives it.

use super::super::common_tables::inlined;
use super::super::lexer::{Class, Lexeme, after, spelled};
use super::super::lower::Clash;
use super::phrase::{
    Phrase, begins, cut, eat, expect, is_any, lexed, list, mentions, name_of, path, unexpected,
    until, written,
};
use super::rejected;
use super::syntax::{self, Body};
use super::{Read, refuse, unmodelled};
use faultline_sql::tree::{Engine, Refusal};

/// Options that change nothing in the model.
const IDLE_OPTIONS: [&str; 13] = [
    "PARALLEL SAFE",
    "PARALLEL RESTRICTED",
    "SQL SECURITY DEFINER",
    "SQL SECURITY INVOKER",
    "NOT LEAKPROOF",
    "LEAKPROOF",
    "PARALLEL UNSAFE",
    "NOT DETERMINISTIC",
    "DETERMINISTIC",
    "CONTAINS SQL",
    "NO SQL",
    "READS SQL DATA",
    "MODIFIES SQL DATA",
];

/// The words that end the type after `RETURNS`.
const AFTER_TYPE: &str = "AS LANGUAGE SECURITY SQL VOLATILE STABLE IMMUTABLE STRICT CALLED RETURNS NOT LEAKPROOF \
    PARALLEL COST ROWS SET DETERMINISTIC CONTAINS NO READS MODIFIES COMMENT BEGIN RETURN";

pub(super) struct Parameter<'l> {
    /// `$1` for a first parameter without a name.
    pub name: String,
    pub line: u32,
    pub of_type: Phrase<'l>,
    pub default: Phrase<'l>,
    pub is_input: bool,
    pub is_output: bool,
}

#[derive(Clone, Copy, Default, PartialEq)]
pub(super) enum Language {
    PlPgSql,
    /// PostgreSQL's `LANGUAGE sql`.
    Sql,
    #[default]
    MySql,
    /// No routine, but what an application sends.
    Client,
}

#[derive(Default)]
pub(super) struct Header<'l> {
    pub name: String,
    /// The name in the case that its author gave it.
    pub title: &'l str,
    pub is_function: bool,
    /// Whether PostgreSQL skips the call if an argument is NULL.
    pub is_strict: bool,
    /// Whether PostgreSQL gives all its queries the snapshot of the one that calls it.
    pub is_stable: bool,
    pub is_definer: bool,
    pub is_for_trigger: bool,
    pub returns_one: bool,
    pub returns_rows: bool,
    /// The type after `RETURNS` or `RETURNS SETOF`; empty if there is none.
    pub result_type: Phrase<'l>,
    /// With the columns of `RETURNS TABLE`, which are variables too.
    pub parameters: Vec<Parameter<'l>>,
    pub language: Language,
    pub body: Vec<Lexeme>,
}

/// Takes a routine's name, and drops its schema.
pub(super) fn routine_name(rest: &mut Phrase) -> Read<String> {
    eat(rest, "IF NOT EXISTS");
    Ok(path(rest)?.rsplit('.').next().unwrap_or_default().to_owned())
}

/// Returns the name in a definition as it is written.
pub(super) fn title(definition: Phrase<'_>) -> &str {
    let mut rest = &definition[1..];
    routine_name(&mut rest).map_or("", |_| &definition[definition.len() - rest.len() - 1].text)
}

/// Takes a list of parameters in parentheses.
pub(super) fn parameters<'l>(rest: &mut Phrase<'l>) -> Read<Vec<Parameter<'l>>> {
    expect(rest, "(")?;
    let mut parameters = Vec::new();
    for (number, item) in (1..).zip(list(until(rest, ")")?, ",")) {
        let (mut rest, default) = cut(item, "DEFAULT = :=").unwrap_or((item, &[]));
        // The mode comes before or after the name, and only `OUT` takes no argument.
        let eat_mode = |rest: &mut Phrase| {
            ["IN OUT", "INOUT", "IN"].iter().any(|mode| eat(rest, mode)) || !eat(rest, "OUT")
        };
        let is_input = eat_mode(&mut rest);
        let name = match rest {
            [] => return unexpected(item),
            [first, ..] if first.is("VARIADIC") => return unmodelled("VARIADIC"),
            [_, next, ..] if !is_any(next, "( . [ VARYING PRECISION WITH WITHOUT") => {
                path(&mut rest)?
            }
            _ => format!("${number}"),
        };
        let is_input = eat_mode(&mut rest) && is_input;
        let is_output = mentions(item, "OUT INOUT");
        parameters.push(Parameter {
            is_output,
            name,
            line: item[0].line,
            of_type: rest,
            default,
            is_input,
        });
    }
    Ok(parameters)
}

/// Puts the id of a `-- run:` line's user in the place of Supabase's `auth.uid()`.
fn as_user(mut rest: Phrase, user: Option<&Lexeme>) -> Read<Vec<Lexeme>> {
    let mut lexemes = Vec::new();
    while let [first, later @ ..] = rest {
        let Some(later) = after(rest, "auth . uid ( )") else {
            lexemes.push(first.clone());
            rest = later;
            continue;
        };
        let Some(user) = user else {
            return Err(Refusal::new(
                "`auth.uid()` has no value. Name the user in the call of a function, as in `-- run: redeem(80) AS '…'` with the user’s id.",
                "`auth.uid()` 没有值。请在调用函数时指明用户，例如 `-- run: redeem(80) AS '…'`，引号里写用户的 ID。",
                &[],
            )
            .at(first.line));
        };
        lexemes.push(Lexeme {
            line: first.line,
            follows_space: first.follows_space,
            ..user.clone()
        });
        rest = later;
    }
    Ok(lexemes)
}

impl<'l> Header<'l> {
    /// Reads a definition from its word `FUNCTION` or `PROCEDURE` on.
    pub(super) fn read(definition: Phrase<'l>, engine: Engine) -> Read<Self> {
        let mut rest = &definition[1..];
        let mut header = Header {
            name: routine_name(&mut rest)?,
            title: title(definition),
            is_function: definition[0].is("FUNCTION"),
            parameters: parameters(&mut rest)?,
            ..Header::default()
        };
        while header.option(&mut rest)? {}
        if let Some([statements @ .., _end]) = after(rest, "BEGIN ATOMIC") {
            (header.language, header.body) = (Language::Sql, statements.to_vec());
        } else if let Some(value @ [first, ..]) = after(rest, "RETURN")
            && engine == Engine::Postgres
            && mentions(&definition[..definition.len() - rest.len()], "LANGUAGE")
        {
            (header.language, header.body) =
                (Language::Sql, written("SELECT {}", &[value], first.line));
        } else if header.language == Language::MySql {
            header.body = rest.to_vec();
        } else if let Some(option) = rest.first() {
            return unmodelled(spelled(&rest[..rest.len().min(2)]))
                .map_err(|refusal| refusal.at(option.line));
        }
        let owner =
            if header.language == Language::MySql { Engine::MySql } else { Engine::Postgres };
        if owner != engine {
            let refusal = Refusal::new(
                "`{0}` is written for {1}. Choose {1} as the engine.",
                "`{0}` 是为 {1} 编写的。请把数据库选为 {1}。",
                &[header.title, owner.name()],
            );
            return Err(refusal.leaving_out(Refusal::new(
                "{} is left out, as `{}` is written for {}.",
                "没有给出 {} 的结果，因为 `{}` 是为 {} 编写的。",
                &[engine.name(), header.title, owner.name()],
            )));
        }
        header.name_numbers();
        Ok(header)
    }

    /// Takes the options of a statement, if that is an `ALTER FUNCTION` of this routine.
    pub(super) fn alter(&mut self, mut rest: Phrase<'l>) -> Read<()> {
        let alters = ["FUNCTION", "PROCEDURE", "ROUTINE"].map(|kind| format!("ALTER {kind}"));
        if !alters.iter().any(|words| eat(&mut rest, words))
            || !routine_name(&mut rest).is_ok_and(|name| name == self.name)
            || mentions(rest, "OWNER")
        {
            return Ok(());
        } else if eat(&mut rest, "(") {
            until(&mut rest, ")")?;
        }
        while self.option(&mut rest)? {}
        if rest.is_empty() { Ok(()) } else { unmodelled(spelled(&rest[..rest.len().min(2)])) }
    }

    /// Tells whether a later statement may drop the routine. Parameters are only counted, as a type has several names.
    pub(super) fn may_be_dropped_by(&self, mut rest: Phrase) -> bool {
        let own = if self.is_function { "DROP FUNCTION" } else { "DROP PROCEDURE" };
        if !eat(&mut rest, own) && !eat(&mut rest, "DROP ROUTINE") {
            return false;
        }
        eat(&mut rest, "IF EXISTS");
        let inputs = |all: &[Parameter]| all.iter().filter(|it| it.is_input).count();
        // A procedure's outputs may be listed without `OUT`.
        let fits = |listed: Vec<Parameter>| {
            inputs(&listed) == inputs(&self.parameters) || listed.len() == self.parameters.len()
        };
        list(rest, ",").into_iter().any(|mut item| {
            routine_name(&mut item).is_ok_and(|name| name == self.name)
                && parameters(&mut item).map_or(true, fits)
        })
    }

    /// Makes the header of a trigger that has its body in itself.
    pub(super) fn of_trigger(name: &str, language: Language, body: Vec<Lexeme>) -> Self {
        let (name, returns_one) = (name.to_owned(), language != Language::MySql);
        Header {
            name,
            is_function: true,
            is_for_trigger: true,
            returns_one,
            language,
            body,
            ..Header::default()
        }
    }

    /// Reads the body, and the meaning in it of a name that both a column and a variable have.
    pub(super) fn read_body(&self, engine: Engine, user: Option<&Lexeme>) -> Read<(Clash, Body)> {
        let mut lexemes = &as_user(&self.body, user)?[..];
        let clash = match self.language {
            Language::MySql => Clash::Variable,
            Language::Sql | Language::Client => Clash::Column,
            _ if eat(&mut lexemes, "variable_conflict use_variable") => Clash::Variable,
            _ if eat(&mut lexemes, "variable_conflict use_column") => Clash::Column,
            Language::PlPgSql => Clash::Error,
        };
        let body = syntax::read(lexemes, engine)?;
        if self.language == Language::PlPgSql {
            rejected::check(lexemes, &body)?;
        }
        Ok((clash, body))
    }

    pub(super) fn outputs(&self) -> impl Iterator<Item = &str> {
        self.parameters
            .iter()
            .filter(|parameter| parameter.is_output)
            .map(|parameter| &*parameter.name)
    }

    /// Names the variables for the columns of the last query of a function in SQL, if any of them is `wanted`.
    pub(super) fn result_names(&self, wanted: &[String]) -> Vec<String> {
        let outputs: Vec<String> = self.outputs().map(str::to_owned).collect();
        if outputs.is_empty() || wanted.is_empty() { wanted.to_vec() } else { outputs }
    }

    /// Gives `$1` and the like the names of their parameters. Only PL/pgSQL counts `OUT` parameters.
    fn name_numbers(&mut self) {
        let counted = self
            .parameters
            .iter()
            .filter(|parameter| parameter.is_input || self.language == Language::PlPgSql);
        for lexeme in self.body.iter_mut().filter(|lexeme| lexeme.class == Class::Variable) {
            if let Ok(number @ 1..) = lexeme.text.parse::<usize>()
                && let Some(parameter) = counted.clone().nth(number - 1)
            {
                lexeme.text.clone_from(&parameter.name);
            }
        }
    }

    /// Tells whether it is an error to reach the end without `RETURN`.
    pub(super) fn needs_return(&self) -> bool {
        self.returns_one
            && self.language != Language::Sql
            && !self.parameters.iter().any(|parameter| parameter.is_output)
    }

    /// Reads an option, if one comes next.
    fn option(&mut self, rest: &mut Phrase<'l>) -> Read<bool> {
        if eat(rest, "STRICT") || eat(rest, "RETURNS NULL ON NULL INPUT") {
            self.is_strict = true;
        } else if eat(rest, "CALLED ON NULL INPUT") {
            self.is_strict = false;
        } else if eat(rest, "RETURNS TABLE") {
            self.returns_rows = true;
            let columns = parameters(rest)?.into_iter();
            self.parameters.extend(columns.map(|column| Parameter {
                is_input: false,
                is_output: true,
                ..column
            }));
        } else if eat(rest, "SECURITY DEFINER") {
            self.is_definer = true;
        } else if eat(rest, "SECURITY INVOKER") {
            self.is_definer = false;
        } else if eat(rest, "VOLATILE") {
            self.is_stable = false;
        } else if eat(rest, "STABLE") || eat(rest, "IMMUTABLE") {
            self.is_stable = true;
        } else if let [returns, kind, later @ ..] = rest
            && returns.is("RETURNS")
            && name_of(kind).is_some_and(|kind| kind == "trigger")
        {
            (self.is_for_trigger, self.returns_one, *rest) = (true, true, later);
        } else if eat(rest, "RETURNS") {
            self.returns_one = rest
                .first()
                .and_then(name_of)
                .is_some_and(|name| name != "void" && name != "setof");
            self.returns_rows = eat(rest, "SETOF");
            let start = *rest;
            while let [_, later @ ..] = rest
                && !begins(rest, AFTER_TYPE)
                && !begins(later, ":")
            {
                *rest = after(rest, "CHARACTER SET").unwrap_or(later);
            }
            self.result_type = &start[..start.len() - rest.len()];
        } else if let [set, setting, _, _, later @ ..] = rest
            && set.is("SET")
            && setting.text.eq_ignore_ascii_case("search_path")
        {
            *rest = later;
            while let Some([_, later @ ..]) = after(rest, ",") {
                *rest = later;
            }
        } else if let Some([body, later @ ..]) = after(rest, "AS")
            && matches!(body.class, Class::Body | Class::Text)
        {
            // The lexer would take this line for a comment.
            let text = body.text.replacen("#variable_conflict", "variable_conflict", 1);
            (self.body, *rest) = (inlined(&lexed(&text, body.line, Engine::Postgres)?), later);
            if self.language == Language::MySql {
                self.language = Language::Sql;
            }
        } else if let Some([language, later @ ..]) = after(rest, "LANGUAGE") {
            match language.text.to_lowercase().as_str() {
                "plpgsql" => self.language = Language::PlPgSql,
                "sql" => {}
                other => return unmodelled(format!("LANGUAGE {other}")),
            }
            *rest = later;
        } else if let [word, _, later @ ..] = rest
            && is_any(word, "COMMENT COST ROWS")
        {
            *rest = later;
        } else {
            return Ok(IDLE_OPTIONS.iter().any(|option| eat(rest, option)));
        }
        Ok(true)
    }

    /// Finds the value of each parameter in a call's arguments. That of an `OUT` parameter may be empty.
    pub(super) fn values<'a>(&'a self, arguments: Phrase<'a>) -> Read<Vec<Phrase<'a>>> {
        let (arguments, all) = (list(arguments, ","), &self.parameters);
        let has_outputs = !self.is_function && arguments.len() == all.len();
        let mut places = (0..all.len()).filter(|&nth| has_outputs || all[nth].is_input);
        let mut values: Vec<Phrase> = all.iter().map(|parameter| parameter.default).collect();
        let mut fits = true;
        for argument in arguments {
            let named = argument.get(1..).and_then(|rest| after(rest, "=>").or(after(rest, ":=")));
            let place = match named {
                Some(_) => {
                    all.iter().position(|known| name_of(&argument[0]).as_ref() == Some(&known.name))
                }
                None => places.next(),
            };
            match place {
                Some(nth) => values[nth] = named.unwrap_or(argument),
                None => fits = false,
            }
        }
        let inputs = || all.iter().zip(&values).filter(|(parameter, _)| parameter.is_input);
        if !fits || inputs().any(|(_, value)| value.is_empty()) {
            let names: Vec<&str> = inputs().map(|(parameter, _)| parameter.name.as_str()).collect();
            return refuse(
                "`{}({})` needs one argument for each parameter that has no default.",
                "`{}({})` 中没有默认值的参数，每个都需要恰好一个值。",
                &[self.title, &names.join(", ")],
            );
        } else if self.is_strict && values.iter().any(|value| begins(value, "NULL")) {
            return unmodelled("STRICT + NULL");
        }
        Ok(values)
    }
}
