//! The page with a laboratory that answers at once.

use std::cell::Cell;
use std::rc::Rc;

use faultline::page::board::{BoardProps, board};
use faultline::page::{
    AnyMessage, JobPanel, PageMessage, PlayerMessage, SheetMessage, State, scripts, written_block,
};
use faultline_engine::words::Lang;
use faultline_lab::sheet::Sheet;
use faultline_lab::{Command, Runner};

/// Returns the index of the shown run among the open ones.
pub(super) fn shown_index(page: &State) -> usize {
    page.cx.runs.iter().position(|(_, run)| run.is(page.run())).expect("it is open")
}

/// A page, and the runner that answers it.
pub(super) struct Session {
    pub(super) page: State,
    pub(super) runner: Runner,
    pub(super) answers: Vec<String>,
}

impl Session {
    pub(super) fn new() -> Session {
        Session { page: State::new(Lang::En, true), runner: Runner::default(), answers: Vec::new() }
    }

    /// Opens a script, as if it were pasted under “Script”.
    pub(super) fn with(script: &str) -> Session {
        let mut session = Session::new();
        let (run, _) = scripts::open(Lang::En, script).expect(script);
        session.send(PlayerMessage::Open(Box::new(run)));
        session
    }

    /// Returns the classes and texts of the ledger.
    pub(super) fn ledger(&self) -> String {
        let run = self.page.run().clone();
        format!("{:?}", board(&BoardProps { run, lang: Lang::En }))
    }

    pub(super) fn is_red(&self) -> bool {
        self.ledger().contains("panel board bad")
    }

    pub(super) fn send(&mut self, message: impl Into<AnyMessage>) {
        if self.tell(message) {
            while self.work() {}
        }
        for answer in std::mem::take(&mut self.answers) {
            self.page.send(PageMessage::Worker(Some(answer)));
        }
    }

    /// Returns whether the page asked the runner for something.
    pub(super) fn tell(&mut self, message: impl Into<AnyMessage>) -> bool {
        let before = self.page.cx.jobs.count();
        self.page.send(message);
        self.carry(before)
    }

    /// Delivers the requests for sheets that came after this number. Returns whether there were any.
    pub(super) fn carry(&mut self, after: u32) -> bool {
        let is_for_sheet = |text: &Rc<str>| !text.contains(r#""topic":"#);
        let texts: Vec<_> = self.page.cx.jobs.outgoing(after).filter(is_for_sheet).collect();
        for text in &texts {
            self.answers.extend(self.runner.ask(text));
        }
        !texts.is_empty()
    }

    /// One slice of work. Returns whether there was anything to do.
    pub(super) fn work(&mut self) -> bool {
        let now = Cell::new(0.0);
        let clock = || {
            now.set(now.get() + 1.0);
            now.get()
        };
        let is_busy = self.runner.is_busy();
        self.answers.extend(self.runner.work(clock));
        is_busy
    }

    pub(super) fn ask(&mut self, command: Command, run: Option<u32>) {
        self.send(SheetMessage::Ask(command, run));
    }

    pub(super) fn fill(&mut self, name: &str, value: &str) {
        self.send(SheetMessage::Fill(name.into(), value.into()));
    }

    pub(super) fn panel(&self) -> Option<Rc<JobPanel>> {
        JobPanel::of(self.page.player())
    }

    pub(super) fn sheet(&self) -> Rc<Sheet> {
        self.panel().and_then(|panel| panel.sheet().cloned()).expect("a sheet")
    }

    /// The sheet's HTML.
    pub(super) fn text(&self) -> String {
        self.sheet()
            .blocks
            .iter()
            .map(written_block)
            .collect::<String>()
            .replace(" selected=\"selected\"", " selected")
    }
}
