//! Finds the routines and triggers that the calls can reach. Their text decides what the setup must keep.

use super::super::ddl::{self, Trigger};
use super::super::lexer::{self, Class, Lexeme, after};
use super::super::uncomputed::is_built_in;
use super::header::{Header, Language, routine_name};
use super::phrase::{Phrase, begins, eat, is_any, mentions, name_of, until, written};
use super::{Read, Routine, Routines};
use faultline_sql::tree::Engine;

/// A call of one of the file's routines, within a phrase.
pub(super) struct Invocation<'p> {
    pub before: Phrase<'p>,
    pub name: String,
    pub line: u32,
    pub arguments: Phrase<'p>,
    pub after: Phrase<'p>,
}

impl<'l> Routines<'l> {
    /// Finds the first call in a phrase. Its arguments may have further ones.
    pub(super) fn invocation<'p>(&self, phrase: Phrase<'p>) -> Option<Invocation<'p>> {
        (0..phrase.len()).find_map(|nth| {
            let (before, mut rest) = phrase.split_at(nth);
            let follows = |words| before.last().is_some_and(|last| is_any(last, words));
            if follows(". INTO FUNCTION PROCEDURE") || rest[0].class == Class::Variable {
                return None;
            }
            let name = routine_name(&mut rest).ok()?;
            let arguments = if eat(&mut rest, "(") {
                until(&mut rest, ")").ok()?
            } else {
                follows("CALL").then_some(&rest[..0])?
            };
            let is_own = self.definitions.iter().any(|(known, _)| *known == name)
                && (follows("CALL") || !is_built_in(&name, self.engine));
            is_own.then(|| Invocation {
                before,
                name,
                line: phrase[nth].line,
                arguments,
                after: rest,
            })
        })
    }

    pub(crate) fn is_called_in(&self, phrase: Phrase) -> bool {
        self.invocation(phrase).is_some()
    }

    /// Adds what the `transactions` and the called routines reach, and what that reaches in turn.
    pub(super) fn reach(&mut self, transactions: &[Phrase]) -> Read<()> {
        let setup = lexer::statements(self.setup);
        loop {
            let used: Vec<Phrase> = transactions.iter().copied().chain(self.statements()).collect();
            let (mut names, mut open) = (Vec::new(), used.clone());
            while let Some(phrase) = open.pop() {
                let Some(call) = self.invocation(phrase) else { continue };
                open.extend([call.arguments, call.after]);
                if self.nested(&call.name).is_none() && !names.contains(&call.name) {
                    names.push(call.name);
                }
            }
            let mut triggers = ddl::running_triggers(&setup, &used, self.engine);
            triggers.retain(|trigger| !self.runs(trigger));
            let known = self.nested.len() + self.triggers.len();
            for name in names {
                let Some(routine) = self.routine(&name)? else { continue };
                // The last query of a function in SQL gives its result, as if by `INTO`.
                let last = lexer::statements(&routine.header.body).pop();
                let last = last.filter(|_| routine.header.language == Language::Sql);
                self.implied
                    .extend(last.map(|query| written("{} INTO result", &[query], query[0].line)));
                self.nested.push(routine);
            }
            for trigger in triggers {
                let Some(routine) = self.routine_of(&trigger)? else { continue };
                self.implied.extend(row_uses(&trigger, &routine.header.body));
                self.triggers.push((trigger, routine));
            }
            if known == self.nested.len() + self.triggers.len() {
                self.order_triggers();
                return Ok(());
            }
        }
    }

    /// Reads what a trigger runs. `None` if the file does not define it.
    fn routine_of(&self, trigger: &Trigger<'l>) -> Read<Option<Routine<'l>>> {
        let inline = |language, body| Routine {
            header: Header::of_trigger(&trigger.name, language, body),
            definition: trigger.statement,
        };
        let Some((name, arguments)) = trigger.function() else {
            return Ok(Some(inline(Language::MySql, trigger.body().to_vec())));
        };
        Ok(match (self.routine(&name)?, arguments) {
            (None, [column]) if name == "moddatetime" => {
                let class =
                    if column.class == Class::Word { Class::Word } else { Class::Quoted('"') };
                let column = [Lexeme { class, ..column.clone() }];
                let body =
                    written("BEGIN NEW.{} := now(); RETURN NEW; END", &[&column], column[0].line);
                Some(inline(Language::PlPgSql, body))
            }
            (routine, _) => routine.filter(|routine| routine.header.is_for_trigger),
        })
    }

    /// Sorts the triggers: PostgreSQL runs them by name, and MySQL by age unless they say otherwise.
    fn order_triggers(&mut self) {
        if self.engine == Engine::Postgres {
            return self.triggers.sort_by(|(first, _), (second, _)| first.name.cmp(&second.name));
        }
        self.triggers.sort_by_key(|(trigger, _)| self.setup.element_offset(&trigger.statement[0]));
        for nth in 0..self.triggers.len() {
            let Some((other, follows)) = self.triggers[nth].0.neighbour() else { continue };
            if let Some(place) =
                self.triggers[..nth].iter().position(|(known, _)| known.name == other)
            {
                self.triggers[place + usize::from(follows)..=nth].rotate_right(1);
            }
        }
    }

    /// Tells whether a trigger can do no more than reject a row. The setup's rows are taken to pass.
    pub(super) fn only_checks(&self, trigger: &Trigger, routine: &Routine) -> bool {
        let body = &routine.header.body;
        let changes_row = |nth| {
            is_set(body, nth)
                || trigger.is_before() && body[nth].is("RETURN") && !begins(&body[nth + 1..], "NEW")
        };
        !mentions(body, "INSERT UPDATE DELETE CALL EXECUTE")
            && !self.is_called_in(body)
            && !(0..body.len()).any(changes_row)
    }

    /// Tells whether a `SECURITY DEFINER` routine has the rights of the tables' owner.
    pub(super) fn has_owner_of_tables(&self, routine: &str) -> bool {
        let statements = lexer::statements(self.setup);
        let owner = |kind: &str, name: Option<&str>| {
            let is_meant = |mut rest: Phrase| {
                name.is_none_or(|name| routine_name(&mut rest).is_ok_and(|own| own == name))
            };
            let changes =
                statements.iter().filter(|statement| after(statement, kind).is_some_and(is_meant));
            let owners = changes.filter_map(|statement| match statement {
                [.., owner, to, role] if owner.is("OWNER") && to.is("TO") => name_of(role),
                _ => None,
            });
            owners.collect::<Vec<_>>()
        };
        let changes_role = |statement: &Phrase| {
            begins(statement, "SET") && mentions(statement, "ROLE AUTHORIZATION")
        };
        let own = owner("ALTER FUNCTION", Some(routine)).pop().or(owner(
            "ALTER PROCEDURE",
            Some(routine),
        )
        .pop());
        let of_tables = owner("ALTER TABLE", None);
        !statements.iter().any(changes_role)
            && own.is_none_or(|own| {
                own == "postgres"
                    || !of_tables.is_empty() && of_tables.iter().all(|other| *other == own)
            })
    }
}

/// Tells whether the `NEW.name` at a place may be the target of an assignment.
fn is_set(code: Phrase, nth: usize) -> bool {
    let follows = |words| nth > 0 && is_any(&code[nth - 1], words);
    let Some([_, rest @ ..]) = after(&code[nth..], "NEW .") else { return false };
    let is_listed = || {
        code[..nth]
            .iter()
            .rev()
            .take_while(|word| !is_any(word, "; FROM ("))
            .any(|word| word.is("INTO"))
    };
    follows("; THEN ELSE BEGIN SET ,") && begins(rest, "= :=")
        || follows("INTO STRICT ,") && is_listed()
}

/// Writes statements that read and set the columns which a trigger reads and sets as `OLD.name` and `NEW.name`.
fn row_uses(trigger: &Trigger, body: Phrase) -> Vec<Vec<Lexeme>> {
    let (table, line) = (trigger.table_as_written(), trigger.line);
    let mut statements = vec![written("SELECT 1 FROM {}", &[table], line)];
    for phrase in [trigger.condition(), body] {
        for (nth, words) in phrase.windows(3).enumerate() {
            if !is_any(&words[0], "NEW OLD") || !words[1].is(".") {
                continue;
            }
            let is_set = is_set(phrase, nth);
            if is_set && trigger.is_for("UPDATE") {
                statements.push(written("UPDATE {} SET {} = NULL", &[table, &words[2..]], line));
            }
            // After other words, `=` may be a comparison.
            let is_sure = is_set
                && (is_any(&phrase[nth - 1], "; BEGIN SET INTO STRICT")
                    || begins(&phrase[nth + 3..], ":="));
            if !is_sure {
                statements.push(written(
                    "SELECT {} INTO field FROM {}",
                    &[&words[2..], table],
                    line,
                ));
            }
        }
    }
    statements
}
