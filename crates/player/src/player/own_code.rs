//! Checks that the user's Python worker or SQL can run.

use faultline_arenas::ledger::Law;
use faultline_arenas::program::transfer::is_transfer;
use faultline_arenas::settings::Setting;
use faultline_arenas::wallet;
use faultline_engine::Timeline;
use faultline_engine::judge::cannot_tell;
use faultline_engine::own_code::grid::{all_at_once, is_foreign, refusals};
use faultline_engine::own_code::program::{
    self, Failure, Raised, failure_in, script_of_sql, script_that_fits, script_with,
};
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, grid};

use super::run::Run;
use super::scripts::{self, Trouble};

pub(crate) use faultline_engine::own_code::program::line_of;

const FAILS: Text = Text::new(
    "Even without a fault, this breaks “{}”. Does pay(order) charge the order?",
    "还没有出任何故障，就已经违反了“{}”。pay(order) 里扣款了吗？",
);

/// Runs a program without faults. Fails unless the program pays the order, because a program that
/// never pays would pass every search.
pub fn open_python(lang: Lang, program: &str, settings: &[Setting]) -> Result<Run, Trouble> {
    let open = |script: &str| scripts::open(lang, script).map_err(|mut all| all.swap_remove(0));
    // The settings come from the twin of a lock.
    let settings = if is_transfer(program) { &[] } else { settings };
    let (run, _) = open(&script_with(program, settings))?;
    if run.is_transfer() {
        // Its checks report the errors.
        return Ok(run);
    }
    let other = script_that_fits(run.look().setup());
    let run = other.map_or(Ok(run), |script| open(&script).map(|it| it.0))?;
    let failure = failure_in(&run.look());
    match failure {
        None => Ok(run),
        Some(Failure { law, raised: Some(Raised { line, error }) })
            if law == Law::EVERY_LINE_IS_SIMULATED =>
        {
            Err(Trouble {
                line: line as usize,
                column: 1,
                what: cannot_tell(lang, &Raised { line: 0, error }),
            })
        }
        Some(Failure { raised: Some(Raised { line, error }), .. }) => {
            Err(Trouble { line: line as usize, column: 1, what: error })
        }
        Some(Failure { law, raised: None }) => {
            Err(Trouble { line: 0, column: 1, what: fill(FAILS.say(lang), &[law.title.say(lang)]) })
        }
    }
}

/// Opens a run of `sql` in which every call has begun. Fails if the database engine rejects the SQL.
pub fn open_sql(lang: Lang, sql: &str, settings: &[Setting]) -> Result<Run, Vec<Trouble>> {
    let (mut setup, mut fixed) = (script_of_sql(sql).setup, Vec::new());
    for setting in settings {
        let before = setup.clone();
        _ = setup.settings.set(setting.name, &setting.value.to_string());
        // Ignore an engine setting that contradicts the schema's own engine.
        if setting.name == wallet::ENGINE.name && is_foreign(&setup) {
            setup = before;
        } else {
            fixed.push(setting.name.to_owned());
        }
    }
    let run = all_at_once(setup.clone());
    let Some(first) = wallet::refusal(run.world().world()) else { return Ok(Run::new(run)) };
    let mut all = refusals(setup, &fixed);
    if all.is_empty() {
        all.push((first.clone(), None));
    }
    let troubles = all.iter().map(|(why, engine)| Trouble {
        line: why.line as usize,
        column: 1,
        what: grid::cause(lang, why, *engine),
    });
    Err(troubles.collect())
}

pub fn in_line(lang: Lang, line: usize) -> String {
    const LINE: Text = Text::new("Line {}:", "第 {} 行：");
    fill(LINE.say(lang), &[&line.to_string()])
}

/// Returns the exception raised in the current step.
pub fn exception(run: &Timeline) -> Option<Raised> {
    program::exception(run, run.position())
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHARGES: &str = "import bank\n\ndef pay(order):\n    bank.charge(order)\n";

    fn open(lang: Lang, program: &str) -> Result<Run, Trouble> {
        open_python(lang, program, &[])
    }

    #[test]
    fn a_program_opens_and_its_lines_are_followed() {
        let run = open(Lang::En, CHARGES).map_err(|trouble| trouble.what).unwrap();
        let run = run.look();
        assert_eq!((1..=run.len()).rev().find_map(|step| program::line_of(&run, step)), Some(4));
    }

    #[test]
    fn a_program_gets_the_bank_that_it_was_written_for() {
        let program = include_str!("../../../../tests/data/workers/judged/unpaid-is-no-error.py");
        let run = open(Lang::En, program).map_err(|trouble| trouble.what).unwrap();
        let changed = run.look().setup().settings.changed();
        assert_eq!(changed.iter().map(ToString::to_string).collect::<Vec<_>>(), ["unpaid 200"]);
    }

    #[test]
    fn a_program_that_cannot_pay_is_refused() {
        let typo = open(Lang::En, &CHARGES.replace("charge", "chrage")).err().unwrap();
        assert_eq!(typo.line, 4);
        let idle =
            open(Lang::Zh, &CHARGES.replace("bank.charge(order)", "return False")).err().unwrap();
        let law = Law::EVERY_ORDER_IS_SETTLED.title.zh;
        assert!(idle.line == 0 && idle.what.contains(law), "{}", idle.what);
    }

    #[test]
    fn a_program_that_does_harm_without_a_fault_opens_and_shows_it() {
        for rest in ["{}['id']", "bank.charge(order)\n    bank.refund(order)"] {
            let run = open(Lang::En, &format!("{CHARGES}    {rest}\n"));
            let harm = run.map_err(|trouble| trouble.what).unwrap().look().certain_harm();
            assert_eq!(harm.map(|(law, _)| law), Some(Law::AN_ORDER_IS_CHARGED_ONCE));
        }
    }
}
