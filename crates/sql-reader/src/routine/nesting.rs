//! A routine inside other code. Its steps are laid out in the place of each use, with variables of their own.

use std::mem::take;

use super::super::lexer::Lexeme;
use super::super::listing;
use super::super::tokens::too_deep;
use super::builder::Builder;
use super::unread::Needed;
use super::{Read, Routine, refuse, unmodelled};
use faultline_sql::tree::{
    Action, Command, Enclosing, Expr, Level, MAX_NESTING, Refusal, Step, Strength,
};

/// The facts that a routine inherits from the code around it.
#[derive(Clone, Default)]
pub(super) struct Context {
    /// The routines that are running, from the outermost.
    pub active: Vec<String>,
    /// Whether the code runs within one statement, as a function or a trigger does.
    pub is_in_statement: bool,
    /// Whether the statement at hand has had its [`Step::Enter`].
    pub has_entered: bool,
    pub is_in_loop: bool,
    /// Whether a `PERFORM` discards what the code returns.
    pub is_discarded: bool,
    /// The tables of the statements whose triggers are running.
    pub busy: Vec<usize>,
    pub runs_as_owner: bool,
    /// The value of `auth.uid()`.
    pub user: Option<Lexeme>,
    /// The [group](Command::snapshot_group) of a `STABLE` function's statements.
    pub stable_group: Option<usize>,
    /// The line of the statement of the setup that is being lowered.
    pub setup_line: Option<u32>,
}

/// The state of a caller while it has lent its steps and variables to a routine.
pub(super) struct Caller {
    names: Vec<String>,
}

impl<'b> Builder<'b> {
    /// Starts a routine within this code. `None` at a depth of recursion that is not laid out.
    pub(super) fn lend<'c>(
        &mut self,
        routine: &'c Routine<'c>,
        needed: Needed,
    ) -> Read<Option<(Builder<'c>, Caller)>>
    where
        'b: 'c,
    {
        let (header, start) = (&routine.header, routine.definition[0].line);
        // A guard often ends a recursion at once. MySQL has none.
        let turns = self.context.active.iter().filter(|name| **name == header.name).count();
        if turns > usize::from(self.is_postgres()) {
            self.push(Step::Refuse(Refusal::new(
                "`{}` calls itself here, perhaps through a trigger. Recursion is not modelled: write out its steps.",
                "`{}` 在这里调用了自己（也可能是通过触发器）。模型不支持递归，请把各步直接写出来。",
                &[&header.name],
            )));
            return Ok(None);
        } else if self.context.active.len() >= MAX_NESTING {
            return Err(too_deep());
        } else if self.context.setup_line.is_some_and(|line| line < start) {
            return refuse(
                "This statement runs `{}`, which line {} defines anew. Move the rows below that.",
                "这条语句会执行 `{}`，而它在第 {} 行才最后定义。请把这些数据移到那之后。",
                &[&header.name, &start.to_string()],
            );
        }
        let mut context = self.context.clone();
        context.is_in_statement |= self.is_client() && self.is_postgres();
        let mut callee = Builder::new(self.schema, self.routines, header, needed, context);
        callee.frames = self.frames.iter().map(|frame| frame.seen_from_inside()).collect();
        (callee.steps, callee.variables) = (take(&mut self.steps), take(&mut self.variables));
        (callee.names.variables, callee.listing) =
            (take(&mut self.names.variables), take(&mut self.listing));
        (callee.names.timing, callee.line) = (take(&mut self.names.timing), self.line);
        callee.listing.extend(listing(self.routines.text, &routine.ends()));
        // MySQL's `@name` belongs to the session.
        let mut names = Vec::new();
        for (name, _) in &mut callee.names.variables {
            let shared = if self.is_client() { format!("@{name}") } else { name.clone() };
            let is_shared = !self.is_postgres() && shared.starts_with('@');
            names.push(std::mem::replace(name, if is_shared { shared } else { String::new() }));
        }
        Ok(Some((callee, Caller { names })))
    }

    /// Takes back what a routine was lent, and leads its errors to this code's handlers.
    pub(super) fn take_back(
        &mut self,
        mut callee: Builder,
        caller: Caller,
        lowered: Read<()>,
    ) -> Read<()> {
        let returns = take(&mut callee.returns);
        callee.land(&returns);
        (self.steps, self.variables, self.listing) =
            (callee.steps, callee.variables, callee.listing);
        (self.names.variables, self.names.timing) = (callee.names.variables, callee.names.timing);
        let (mut names, sigil) = (caller.names.into_iter(), usize::from(self.is_client()));
        for (name, _) in &mut self.names.variables {
            let shared = name.starts_with('@').then(|| name[sigil..].to_owned());
            *name = names.next().or(shared).unwrap_or_default();
        }
        callee.findings.take(lowered, self.line);
        callee.findings.verdict()?;
        for (depth, frame) in callee.frames.into_iter().enumerate() {
            for (nth, (_, jumps)) in frame.handlers.into_iter().enumerate() {
                if !jumps.is_empty() {
                    let success = self.jump();
                    self.land(&jumps);
                    self.handle(depth, nth)?;
                    self.land(&[success]);
                }
            }
        }
        Ok(())
    }

    /// Begins a statement with functions or triggers, and returns its first step. `None` if a transaction is open anyway.
    pub(crate) fn enter_statement(&mut self) -> Option<usize> {
        if self.is_atomic() || self.context.has_entered {
            return None;
        }
        self.context.has_entered = true;
        self.push(Step::Enter);
        Some(self.steps.len() - 1)
    }

    /// Ends that statement. Unless it writes, MySQL takes shared locks for it from the level `shares_from` on.
    pub(crate) fn leave_statement(&mut self, start: Option<usize>, shares_from: Level) -> Read<()> {
        let Some(start) = start else { return Ok(()) };
        self.context.has_entered = false;
        if self.commands(start).next().is_none() {
            self.steps[start].1 = Step::Unless(Expr::NULL, start + 1);
            return Ok(());
        }
        self.push(Step::Leave);
        if self.is_postgres() {
            return Ok(());
        } else if !self.rolls_back_at_errors() {
            // MySQL would undo the whole statement, and no more.
            return unmodelled("HANDLER + TRIGGER / FUNCTION");
        }
        let write = self
            .commands(start)
            .find(|own| own.enclosing.is_none() && own.action.target().is_some());
        self.enclose(start, Some(write.map_or(shares_from, |write| write.action.shares_from())));
        Ok(())
    }

    /// Lowers a statement or a condition that calls functions. In PostgreSQL its `STABLE` functions and its own queries
    /// see the snapshot from its start, which the model cannot keep while another function takes newer ones.
    pub(super) fn with_one_snapshot<T>(
        &mut self,
        lower: impl FnOnce(&mut Self) -> Read<T>,
    ) -> Read<T> {
        if self.snapshot_group.is_some()
            || self.context.stable_group.is_some()
            || !self.is_postgres()
        {
            return lower(self);
        }
        let start = self.steps.len();
        self.snapshot_group = Some(start + 1);
        let (lowered, own) = (lower(self), self.snapshot_group.take());
        let is_own = |command: &Command| command.snapshot_group == own;
        if lowered.is_ok() && self.commands(start).skip_while(|it| is_own(it)).any(is_own) {
            return refuse(
                "A query or a STABLE function here does not see what happens while the function before it runs. Give each a statement of its own.",
                "这里的查询或 STABLE 函数看不到它前面的函数执行期间发生的变化。请把它们各写成一条语句。",
                &[],
            );
        }
        lowered
    }

    /// Lists the statements from a step on.
    pub(super) fn commands(&self, start: usize) -> impl Iterator<Item = &Command> {
        self.steps[start..].iter().filter_map(|(_, step)| match step {
            Step::Send(command, _) => Some(&**command),
            _ => None,
        })
    }

    /// Tells the statements of MySQL's functions and triggers, from a step on, about the one that they run in.
    pub(super) fn enclose(&mut self, start: usize, shares_from: Option<Level>) {
        let (mut reads, mut writes) = (Vec::new(), Vec::new());
        for Command { action, enclosing, .. } in self.commands(start) {
            let Some(Enclosing { routine, .. }) = enclosing else { continue };
            reads.extend(action.tables().map(|table| (routine, table)));
            writes.extend(written_by(action).map(|table| (routine, table)));
        }
        reads.retain(|read| !writes.contains(read));
        let written = writes.iter().map(|(_, table)| *table);
        let written: Vec<usize> =
            written.filter(|table| reads.iter().all(|(_, read)| read != table)).collect();
        for (_, step) in &mut self.steps[start..] {
            if let Step::Send(command, _) = step
                && let Some(Command { enclosing: Some(outer), snapshot_group, .. }) =
                    command.get_mut()
            {
                (outer.written, outer.shares_from) = (written.clone(), shares_from);
                *snapshot_group = Some(shares_from.map_or(0, |_| start + 1));
            }
        }
    }

    /// Gives a statement what follows from the code around it.
    pub(super) fn inherit(&self, command: &mut Command) -> Read<()> {
        let written = written_by(&command.action);
        (command.runs_as_owner, command.snapshot_group) =
            (self.context.runs_as_owner, self.context.stable_group.or(command.snapshot_group));
        if self.is_postgres() && self.header.is_stable && self.header.is_for_trigger {
            // It would see the snapshot of the statement that fires it.
            return unmodelled("STABLE + RETURNS TRIGGER");
        } else if self.is_postgres() {
            let breaks_promise = !self.header.is_stable || has_effect(&command.action);
            return if self.context.stable_group.is_some() && breaks_promise {
                unmodelled("STABLE + VOLATILE / FOR UPDATE / UPDATE")
            } else {
                Ok(())
            };
        } else if self.context.is_in_statement {
            command.enclosing.get_or_insert_default().routine.clone_from(&self.header.name);
        }
        match written.filter(|table| self.context.busy.contains(table)) {
            Some(table) => refuse(
                "MySQL fails here with 1442: a trigger cannot write or lock `{}`, which its statement uses. To change the row, set `NEW.column` in a BEFORE trigger.",
                "MySQL 会在这里报错 1442：触发器不能写入或锁定触发它的语句正在使用的表 `{}`。要修改这一行，请在 BEFORE 触发器里给 `NEW.列名` 赋值。",
                &[&self.schema.tables[table].name],
            ),
            None => Ok(()),
        }
    }
}

/// Returns the table that a statement writes, or locks for update.
fn written_by(action: &Action) -> Option<usize> {
    match action {
        Action::Select(select) if select.lock == Some(Strength::Update) => select.from,
        _ => action.target(),
    }
}

/// Tells whether a statement does more than a plain read.
pub(super) fn has_effect(action: &Action) -> bool {
    !matches!(action, Action::Select(_))
        || action.queries().iter().any(|query| query.lock.is_some())
}
