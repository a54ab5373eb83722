//! Reports the four checks of a transfer.

use faultline_arenas::program::transfer::CALLS;
use faultline_engine::Script;
use faultline_engine::fix::Grade;
use faultline_engine::judge::transfer::{LineNote, TransferChecks};
use faultline_engine::own_code::program::transfer_script;
use faultline_engine::words::repair::CHECKS;
use faultline_engine::words::{Lang, Text};

use super::{LineMark, RepairAsk, RepairJob, RepairReport, both, translations};

const UNREADABLE: Text = Text::new(
    "Cannot tell: this text is too long, or is not a program.",
    "无法判断：这段文本太长，或者不是程序。",
);

pub(super) fn begin(ask: &RepairAsk) -> Box<dyn RepairJob> {
    if let Ok(Script { mut setup, .. }) = Script::parse(&transfer_script(&ask.program, &[]))
        && (ask.calls.is_empty() || setup.settings.set(CALLS.name, &ask.calls).is_ok())
    {
        return Box::new(TransferChecks::new(&setup, !ask.no_refusals));
    }
    Box::new(RepairReport {
        checks: CHECKS.map(translations).into(),
        grade: Some(Grade::Undecided),
        headline: translations(UNREADABLE),
        ..RepairReport::default()
    })
}

impl RepairJob for TransferChecks {
    fn go_on(&mut self) -> bool {
        TransferChecks::go_on(self)
    }

    fn report(&self) -> RepairReport {
        let progress = RepairReport {
            checks: self.all().iter().map(|check| translations(check.title())).collect(),
            passed: self.passed() as u32,
            ..RepairReport::default()
        };
        let Some(answer) = self.answer() else { return progress };
        let [english, chinese] = Lang::ALL.map(|lang| answer.notes(lang));
        let mark = |note: &LineNote| LineMark {
            line: note.line,
            is_blamed: note.is_blamed,
            note: both(|lang| note.say(lang)),
        };
        RepairReport {
            grade: Some(answer.grade()),
            needs_corrected_check: answer.needs_corrected_check,
            headline: both(|lang| answer.headline(lang)),
            sentence: both(|lang| answer.sentence(lang)),
            notes: english.into_iter().zip(chinese).map(Into::into).collect(),
            run: answer.script.as_ref().map(Script::to_string),
            law: answer.law().map(|law| law.name.to_owned()),
            lines: answer.lines().iter().map(mark).collect(),
            ..progress
        }
    }
}
