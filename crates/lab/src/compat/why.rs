//! Why a law broke, as a sheet.

use faultline_engine::Timeline;
use faultline_engine::explain::why::{self, Account};
use faultline_engine::words::why::{account, heading, nothing_to_say, remarks};
use faultline_engine::words::{Lang, Text};
use faultline_protocols::ledger::Law;

use crate::runner::{Job, Working};
use crate::sheet::{Block, Item, Place, Sheet, Tone};

pub struct Why {
    run: Timeline,
    law: Law,
    account: Option<Account>,
}

impl Why {
    /// Explains the run up to `step`, or all of it if the law is not broken by then.
    pub fn of(mut run: Timeline, step: usize, law: Law) -> Why {
        if run.index().standing_breaks(step).any(|(broken, _)| *broken == law) {
            run.seek(step);
        }
        Why { run, law, account: None }
    }
}

impl Job for Why {
    fn work(&mut self) -> bool {
        self.account = why::why(&self.run, self.law);
        true
    }

    fn sheet(&self, lang: Lang, state: &Working) -> Sheet {
        let Some(found) = &self.account else {
            let looks = Text::new("Looking for the cause …", "正在寻找原因……");
            let looks = looks.say(lang).to_owned();
            let said = if state.done { nothing_to_say(lang, Some(self.law)) } else { looks };
            return Sheet::new(said);
        };
        let items = account(lang, &self.run, found).into_iter().map(|said| Item {
            at: said.step.to_string(),
            text: said.line(lang),
            tone: if said.step == found.step { Tone::Bad } else { Tone::Plain },
            place: Some(Place { run: 0, step: said.step }),
            note: said.note,
        });
        let sheet = Sheet::new(heading(lang, found)).with(Block::List(items.collect()));
        let advice = faultline_engine::judge::advice(lang, &self.run, self.law).into_iter();
        let sheet = advice.fold(sheet, |sheet, said| sheet.saying(Tone::Plain, said));
        remarks(lang, found).into_iter().fold(sheet, |sheet, said| sheet.saying(Tone::Quiet, said))
    }
}
