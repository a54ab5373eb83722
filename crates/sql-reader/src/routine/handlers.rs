//! Blocks, and the way from an error to its handler.

use super::builder::Builder;
use super::condition::{Condition, NOT_FOUND};
use super::phrase::{Phrase, begins, mentions};
use super::syntax::{Block, Body, Handler, Statement, flattened};
use super::unread;
use super::{Read, unmodelled};
use faultline_sql::tree::{Expr, Step};

/// A block whose end has not come yet.
pub(super) struct Frame<'b> {
    pub block: &'b Block,
    /// The handlers in force, each with the jumps to it.
    pub handlers: Vec<(&'b Handler, Vec<usize>)>,
    exits: Vec<usize>,
    /// Whether the block is in the code that has called the routine at hand.
    is_callers: bool,
}

impl<'b> Frame<'b> {
    fn new(block: &'b Block, handlers: impl Iterator<Item = &'b Handler>) -> Self {
        let handlers = handlers.map(|handler| (handler, Vec::new())).collect();
        Frame { block, handlers, exits: Vec::new(), is_callers: false }
    }

    /// Copies the frame for a routine that is called within it.
    pub(super) fn seen_from_inside(&self) -> Self {
        let handlers = self.handlers.iter().map(|(handler, _)| *handler);
        Frame { is_callers: true, ..Frame::new(self.block, handlers) }
    }
}

/// A condition in force, and the places of its frame and its handler.
pub(super) type Catch<'b> = (&'b Condition, usize, usize);

impl Handler {
    fn takes_errors(&self) -> bool {
        self.conditions.iter().any(|condition| condition.prefix != NOT_FOUND)
    }

    /// Tells whether the handler does no more than roll back and report.
    fn only_gives_up(&self) -> bool {
        let is_idle =
            |value: Phrase| unread::queries(value).is_ok_and(|queries| queries.is_empty());
        let gives_up = |statement: &Statement| match statement {
            Statement::Sql(query) => query.is_output() || begins(&query.sql, "ROLLBACK"),
            Statement::Assign(_, value) | Statement::Output(value) | Statement::Return(value) => {
                is_idle(value)
            }
            Statement::If(branches, ..) => branches.iter().all(|(test, _)| is_idle(test)),
            Statement::Repeat(_) | Statement::Open(_) => false,
            _ => true,
        };
        !self.continues && flattened(&self.body).into_iter().all(gives_up)
    }
}

impl<'b> Builder<'b> {
    pub(super) fn block(&mut self, block: &'b Block) -> Read<()> {
        let (line, depth) = (self.line, self.frames.len());
        let outer = block.counter.as_ref().and_then(|name| self.slot(name));
        let hidden = outer.map(|slot| (slot, std::mem::take(&mut self.names.variables[slot].0)));
        self.body(&block.declarations);
        let mut handlers: Vec<_> = block.handlers.iter().collect();
        let mut for_errors = block.handlers.iter().filter(|handler| handler.takes_errors());
        if !self.is_postgres()
            && self.context.is_in_statement
            && let Some(handler) = for_errors.next()
        {
            // There, a failed statement keeps the rows that it has written so far.
            return unmodelled("FUNCTION / TRIGGER … HANDLER")
                .map_err(|refusal| refusal.at(handler.line));
        } else if depth == 0
            && self.is_outermost()
            && for_errors
                .all(|own| own.only_gives_up() && !self.reported.is_hidden_by(own, &block.body))
        {
            // Any error rolls back and ends the call, and the caller learns of it. So it may as well stay an error.
            handlers
                .retain(|handler| handler.conditions.iter().any(|known| known.covers(NOT_FOUND)));
        }
        let savepoint = format!("SAVEPOINT block_{}", depth + 1);
        if self.is_postgres() && !handlers.is_empty() {
            self.line = line;
            self.imply(&savepoint)?;
        }
        self.frames.push(Frame::new(block, handlers.into_iter()));
        self.body(&block.body);
        for (handler, jumps) in std::mem::take(&mut self.frames[depth].handlers) {
            if !jumps.is_empty() {
                self.skip();
                self.land(&jumps);
                self.line = handler.line;
                if self.is_postgres() {
                    self.imply(&format!("ROLLBACK TO {savepoint}"))?;
                }
                self.body(&handler.body);
            }
        }
        self.skips.extend(self.frames.pop().into_iter().flat_map(|frame| frame.exits));
        for handler in &block.handlers {
            if handler.only_gives_up() && !self.is_lost && self.row.is_none() {
                self.check_report(&handler.body).map_err(|refusal| refusal.at(handler.line))?;
            }
        }
        for (_, declaration) in &block.declarations {
            if let Statement::Declare(name, _) = declaration {
                self.forget(name);
            }
        }
        if let Some((slot, name)) = hidden {
            self.names.variables[slot].0 = name;
        }
        Ok(())
    }

    /// Checks the values of a handler that only gives up, and so may not have been lowered.
    fn check_report(&mut self, body: &Body) -> Read<()> {
        let outer = self.variables.len();
        for statement in flattened(body) {
            let values = match statement {
                Statement::Declare(name, of_type) => {
                    self.check_type(of_type)?;
                    self.add(name, None);
                    continue;
                }
                Statement::Assign(name, value) => {
                    if !name.starts_with('@') {
                        self.check_declared(name)?;
                    }
                    if unread::is_diagnostic(value) { continue } else { vec![&value[..]] }
                }
                Statement::Output(value) | Statement::Return(value) => vec![&value[..]],
                Statement::Sql(query) if query.is_output() => query.output_values()?,
                Statement::If(branches, ..) => branches.iter().map(|(test, _)| &test[..]).collect(),
                _ => continue,
            };
            values.into_iter().try_for_each(|value| self.check_unread(value))?;
        }
        self.variables.truncate(outer);
        self.names.variables.truncate(outer);
        Ok(())
    }

    pub(super) fn leave(&mut self, label: &str) -> Read<()> {
        let jump = self.jump();
        let Some(frame) = self
            .frames
            .iter_mut()
            .rfind(|frame| !frame.is_callers && frame.block.label.as_deref() == Some(label))
        else {
            // The reader has seen the label, so it lies outside the handler that is being lowered.
            return unmodelled("CONTINUE HANDLER … LEAVE");
        };
        frame.exits.push(jump);
        Ok(())
    }

    /// Lists the conditions in force, in the order in which an error tries them.
    pub(super) fn catches(&self) -> Vec<Catch<'b>> {
        let mut catches = Vec::new();
        for (depth, frame) in self.frames.iter().enumerate().rev() {
            let start = catches.len();
            for (nth, &(handler, _)) in frame.handlers.iter().enumerate() {
                // A warning does not leave its routine.
                let own = handler
                    .conditions
                    .iter()
                    .filter(|it| !frame.is_callers || it.prefix != NOT_FOUND);
                catches.extend(own.map(|condition| (condition, depth, nth)));
            }
            catches[start..].sort_by_key(|(condition, ..)| condition.rank);
        }
        catches
    }

    /// Tells whether each handler for errors that is in force begins by rolling back, and leaves its block.
    pub(super) fn rolls_back_at_errors(&self) -> bool {
        let handlers = self.frames.iter().flat_map(|frame| &frame.handlers);
        handlers.filter(|(handler, _)| handler.takes_errors()).all(|(handler, _)| {
            let first =
                flattened(&handler.body).into_iter().find_map(|statement| match statement {
                    Statement::Sql(query) if !query.is_output() => Some(&query.sql),
                    _ => None,
                });
            !handler.continues
                && first.is_some_and(|sql| begins(sql, "ROLLBACK") && !mentions(sql, "TO"))
        })
    }

    /// Runs the `nth` handler of a frame, and goes on where that leads.
    pub(super) fn handle(&mut self, depth: usize, nth: usize) -> Read<()> {
        let (handler, line) = (self.frames[depth].handlers[nth].0, self.line);
        if !handler.continues || self.frames[depth].is_callers {
            let jump = self.jump();
            self.frames[depth].handlers[nth].1.push(jump);
            return Ok(());
        }
        // A handler's own errors go to the blocks further out.
        let inner = self.frames.split_off(depth);
        self.frames.push(Frame::new(inner[0].block, std::iter::empty()));
        self.body(&handler.body);
        let leaves = self.frames.pop().is_some_and(|frame| !frame.exits.is_empty());
        self.frames.extend(inner);
        if leaves {
            return unmodelled("CONTINUE HANDLER … LEAVE");
        }
        self.line = line;
        self.skip();
        Ok(())
    }

    pub(super) fn raise(&mut self, state: Option<&str>) -> Read<()> {
        let mut catches = self.catches().into_iter();
        let is_renumbered = state != Some(NOT_FOUND) && mentions(&self.header.body, "MYSQL_ERRNO");
        if is_renumbered && catches.clone().any(|(condition, ..)| condition.rank == 0) {
            return unmodelled("HANDLER + MYSQL_ERRNO");
        }
        match catches.find(|(condition, ..)| {
            state.map_or(condition.prefix != NOT_FOUND, |state| condition.covers(state))
        }) {
            Some((condition, ..)) if state.is_none() && !condition.prefix.is_empty() => {
                return unmodelled(if self.is_postgres() {
                    "RAISE; … WHEN"
                } else {
                    "RESIGNAL + HANDLER"
                });
            }
            Some((_, depth, nth)) => self.handle(depth, nth)?,
            None => {
                self.note_error();
                self.push(Step::Return);
            }
        }
        Ok(())
    }

    pub(super) fn raise_if(&mut self, condition: Expr, state: &str) -> Read<()> {
        let miss = self.unless(condition);
        self.raise(Some(state))?;
        self.land(&[miss]);
        Ok(())
    }
}
