//! Judges a program as the fix of a lesson, for the levels of Repair the code that are not transfers.
//!
//! A lesson's trial knows only the lesson's requests. A program could pass it by declining one amount, or by sending
//! one key for all orders. So other requests are played first, one at a time.

use std::collections::BTreeMap;
use std::sync::Arc;

use faultline_arenas::ledger::{Law, Settlement};
use faultline_arenas::program::settings::{FAR_ORDERS, ORDERS, SECOND_ORDER};
use faultline_arenas::program::{Language, Program};
use faultline_arenas::wallet;
use faultline_engine::catalog::{self, Setup};
use faultline_engine::explain::why::why;
use faultline_engine::fix::{Grade, Ruling, Trial, one_by_one, paid, same_run};
use faultline_engine::judge::{AMOUNTS, SHORT_KEY, short_key};
use faultline_engine::own_code::program::{
    Raised, cannot_begin_in, exception, gap_before_harm, with_clock_for,
};
use faultline_engine::script::FixableScript;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, fix as words, grid};
use faultline_engine::{Script, Timeline};
use faultline_kernel::{Action, NodeId};
use faultline_pictures::explanation::Explanation;

use super::{LineMark, RepairAsk, RepairJob, RepairReport, Translations, both, translations};

pub(super) const CHECKS: [Text; 2] =
    [Text::new("One at a time", "逐个请求"), Text::new("Races and one fault", "并发与一次故障")];

/// The most steps of a run that gets the figure of Why?. Explaining a longer run would freeze the page.
const LONGEST_DRAWN: usize = 100;

const RUN: &str = "-- run:";
const NEVER: &str = "-- never:";
/// The calls of the first check in SQL. The last takes exactly what is left.
const WITHDRAWALS: &str =
    "-- run: withdraw(2, 70)\n-- run: withdraw(1, 31)\n-- run: withdraw(3, 30)\n";

/// The orders that follow order 42 in the first check, besides `FAR_ORDERS`. They have its digits, or equal it modulo a
/// small number, a power of two or ten, or a favourite prime.
#[rustfmt::skip]
const SECOND_ORDERS: [u32; 12] = [
    43, 420, 4_242, 42 + (1 << 31), 42 + 1_000_000_000, 42 + 9 * 11 * 13 * 17 * 19 * 23 * 29,
    42 + 31 * 97 * 101 * 997, 42 + 1_009 * 10_007, 42 + 251 * 65_521, 42 + 1_000_003, 42 + 1_000_000_007,
    42 + 2_147_483_647,
];

const PASSES: Text = Text::new("Every check passes.", "全部检查通过。");
const DEADLOCK: Text =
    Text::new("The money is safe, but the calls deadlock.", "钱是安全的，但两次调用会死锁。");
const ABORTS_ONE: Text = Text::new(
    "Each waits for the other’s lock, so the database has to abort one. That call fails, even if the balance covers both.",
    "两次调用互相等待对方的锁，数据库只能中止其中一个。即使余额够付两笔，它也会失败。",
);
const ACTUAL: Text = Text::new("{} With your code: {}.", "{}你的代码的结果：{}。");
const RESULT: Text = Text::new("The result: {}.", "结果：{}。");
const OVERDRAWN: Text =
    Text::new("Alice withdraws more than she has.", "Alice 提走的钱超过了余额。");
const UNBALANCED: Text =
    Text::new("The balance and the payouts do not add up to 100.", "余额加上已付金额不等于 100。");
const PAYS_TWICE: Text = Text::new("Alice pays twice.", "Alice 付了两次钱。");
const WRONG_ALONE: Text =
    Text::new("It goes wrong without a race or a fault.", "没有并发，也没有故障，结果就不对。");
const DUE_WITHDRAWALS: Text = Text::new(
    "Of withdrawals of 70, 31 and 30 in turn, the first and the last must commit, and the second must roll back.",
    "依次提现 70、31 和 30 时，第一笔和第三笔必须提交，第二笔必须回滚。",
);
const DUE_ORDERS: Text = Text::new(
    "Of the orders 42 and {} in turn, each must be charged once and reported as paid, so they cannot share a key.",
    "依次支付订单 42 和 {} 时，每个订单都必须扣款一次，并答复“已支付”，所以不能共用一个键。",
);
const OWN_TEST: Text = Text::new(
    "The level adds its own calls and rules. Remove your “run” and “never” sections.",
    "本关自带调用和规则，请删掉你写的 run 和 never 部分。",
);
const KEEP_NAMES: Text = Text::new(
    "The level’s calls and rules need both tables, a balance of 100, and the line `-- transaction: withdraw(request, amount)`.",
    "本关的调用和规则需要这两张表、100 的初始余额，以及 `-- transaction: withdraw(request, amount)` 这一行。",
);
const PAUSED: Text = Text::new("pause here", "在此暂停");
const CRASHED: Text = Text::new("crash here", "在此崩溃");
const DAMAGE: Text = Text::new("damage here", "在此造成损失");

/// The checks of one program. `trial` is `None` once `report` is final.
struct FixChecks {
    /// The trial, and the lesson's run with the program.
    trial: Option<(Trial, Timeline)>,
    report: RepairReport,
}

pub(super) fn begin(ask: &RepairAsk) -> Box<dyn RepairJob> {
    let report =
        RepairReport { checks: CHECKS.map(translations).into(), ..RepairReport::default() };
    let mut checks = FixChecks { trial: None, report };
    if checks.start(ask).is_none() {
        checks.end(Grade::Undecided, translations(words::UNREADABLE));
    }
    Box::new(checks)
}

impl RepairJob for FixChecks {
    fn go_on(&mut self) -> bool {
        let Some((mut trial, run)) = self.trial.take() else { return false };
        if trial.go_on() {
            self.trial = Some((trial, run));
        } else {
            self.conclude(&trial.ruling(), &run);
        }
        self.trial.is_some()
    }

    fn report(&self) -> RepairReport {
        self.report.clone()
    }
}

impl FixChecks {
    /// Runs the checks that need no search, and begins the trial. Returns `None` if the lesson cannot be read.
    fn start(&mut self, ask: &RepairAsk) -> Option<()> {
        let FixableScript { script: lesson, fix_it } = FixableScript::parse(&ask.lesson).ok()?;
        let Setup { entry, settings, .. } = &lesson.setup;
        let own =
            catalog::all().find(|own| own.arena == entry.arena && own.knobs.run_programs())?;
        let with = |program: &str| {
            let mut setup = lesson.setup.under(own);
            setup.settings.bring(Program::of(program));
            setup
        };
        let program = ask.program.trim_end();
        let setup = if own.knobs.language()? == Language::Sql {
            // The test goes below the program, so that its lines keep their numbers.
            let sql = wallet::text_of(entry.id, settings);
            let (test, rules) = (&sql[sql.find(RUN)?..], &sql[sql.find(NEVER)?..]);
            self.check_withdrawals(program, &with(&format!("{program}\n\n{WITHDRAWALS}\n{rules}")));
            with(&format!("{program}\n\n{test}"))
        } else {
            let setup = with(&format!("{program}\n"));
            self.check_keys(&setup)?;
            setup
        };
        if self.report.grade.is_none() {
            let trial = Trial::new(&lesson, &fix_it?, &setup, false);
            self.report.passed = 1;
            self.trial = Some((trial, same_run(&lesson, &setup)));
        }
        Some(())
    }

    fn check_withdrawals(&mut self, program: &str, setup: &Setup) {
        if let Some((line, _)) = (1..).zip(program.lines()).find(|(_, text)| begins_test(text)) {
            return self.end_at(line, Grade::Undecided, translations(OWN_TEST));
        }
        let run = one_by_one(setup);
        match wallet::refusal(run.world().world()) {
            Some(refusal) => {
                let is_in_test = refusal.line as usize > program.lines().count();
                let line = if is_in_test { 0 } else { refusal.line };
                let grade = if line == 0 { Grade::Broken } else { Grade::Undecided };
                self.end_at(line, grade, both(|lang| refusal.say(lang)));
                if line == 0 {
                    self.report.sentence = translations(KEEP_NAMES);
                }
            }
            None => self.expect(&run, &[true, false, true], &translations(DUE_WITHDRAWALS)),
        }
    }

    /// Pays pairs of orders that a shortened key confuses. A key that tells them apart may still be too short.
    fn check_keys(&mut self, setup: &Setup) -> Option<()> {
        let program = Program::anew(setup.settings.program()?.text());
        let mut pair = setup.clone();
        pair.settings.bring(Arc::clone(&program));
        pair.settings.set(ORDERS.name, "2").ok()?;
        for (nth, second) in SECOND_ORDERS.iter().chain(&FAR_ORDERS).enumerate() {
            pair.settings.set(SECOND_ORDER.name, &second.to_string()).ok()?;
            self.check_orders(&pair);
            if self.report.grade.is_some() {
                self.report.needs_corrected_check = nth > 0;
                return Some(());
            }
        }
        if let Some(line) = short_key(&program.coverage()) {
            self.end_at(line, Grade::Undecided, translations(SHORT_KEY));
            self.report.needs_corrected_check = true;
        }
        Some(())
    }

    fn check_orders(&mut self, setup: &Setup) {
        if let Some(error) = cannot_begin_in(setup) {
            return self.end_with_error(Grade::Broken, &error);
        }
        let run = one_by_one(setup);
        if let Some(gap) = gap_before_harm(&run) {
            return match with_clock_for(&gap, setup) {
                Some(timed) => self.check_orders(&timed),
                None => self.end_with_error(Grade::Undecided, &gap),
            };
        }
        let second = setup.settings.count_of(&SECOND_ORDER).to_string();
        self.expect(&run, &[true, true], &both(|lang| fill(DUE_ORDERS.say(lang), &[&second])));
        // An exception after the damage, or beside a worker that never ends, is only a consequence.
        if self.report.grade.is_some()
            && self.report.law.is_none()
            && run.is_quiet()
            && let Some(error) = (1..=run.len()).find_map(|step| exception(&run, step))
        {
            self.end_with_error(Grade::Broken, &error);
        }
    }

    /// Fails the first check unless `run` breaks no law, pays the requests that are `due`, and declines the others.
    fn expect(&mut self, run: &Timeline, due: &[bool], rule: &Translations) {
        let answers = run.world().books().payments.into_iter().map(|payment| payment.settlement);
        let answer =
            |is_due: &bool| if *is_due { Settlement::Acknowledged } else { Settlement::Declined };
        if let Some(&(law, step)) =
            run.broken().iter().find(|(law, _)| !law.costs_only_time() && !run.gap_precedes(*law))
        {
            let mut run = run.clone();
            run.seek(step as usize);
            self.show_breach(&Script::of(&run, ""), law);
        } else if paid(run) != due || !answers.eq(due.iter().map(answer)) {
            self.end(Grade::Broken, translations(WRONG_ALONE));
            self.report.run = run.is_quiet().then(|| Script::of(run, "").to_string());
        } else {
            return;
        }
        let outcomes = [Text::new("not paid", "未付款"), Text::new("paid", "已付款")];
        let is_paid = paid(run);
        self.report.sentence = both(|lang| {
            let told: Vec<_> =
                is_paid.iter().map(|is_paid| outcomes[usize::from(*is_paid)].say(lang)).collect();
            if is_paid == due || told.is_empty() {
                rule[lang as usize].clone()
            } else {
                fill(
                    ACTUAL.say(lang),
                    &[&rule[lang as usize], &told.join(Text::new(", ", "、").say(lang))],
                )
            }
        });
    }

    fn conclude(&mut self, ruling: &Ruling, run: &Timeline) {
        let say = |words: fn(Lang, &Ruling) -> String| both(|lang| words(lang, ruling));
        self.report.sentence = say(words::sentence);
        if ruling.grade().works() {
            self.end(Grade::Holds, translations(PASSES));
            self.report.passed = CHECKS.len() as u32;
            self.report.notes = vec![say(words::bounds)];
            // Only a charge over HTTP has an amount.
            let program = run.setup().settings.program_in(Language::Python);
            if program.is_some_and(|program| program.may_use_http()) {
                self.report.notes.push(translations(AMOUNTS));
            }
            if run.index().events().iter().any(|(_, event)| *event.verb == wallet::event::DEADLOCKS)
            {
                self.end(Grade::Holds, translations(DEADLOCK));
                self.report.sentence = translations(ABORTS_ONE);
                self.report.has_warning = true;
            }
            self.report.run = Some(Script::of(run, "").to_string());
        } else if let Some(breach) = ruling.breach() {
            self.show_breach(&breach.script, breach.law);
        } else if ruling.grade() == Grade::Undecided {
            self.end(Grade::Undecided, say(words::headline));
        } else {
            self.end(Grade::Broken, say(words::headline));
        }
    }

    /// Reports a run whose last step breaks `law`.
    fn show_breach(&mut self, script: &Script, law: Law) {
        let run = script.play().timeline;
        self.end(Grade::Broken, damage(&run, law));
        let mut guilty = None;
        if let Some(account) = why(&run, law) {
            for lang in Lang::ALL {
                let Explanation { headline, culprits, .. } =
                    Explanation::of_account(&run, &account, lang);
                let Some(culprit) = culprits.into_iter().next() else { break };
                self.report.sentence[lang as usize] = headline;
                if let Some(line) = culprit.own_line() {
                    let mark = guilty.get_or_insert(LineMark {
                        line,
                        is_blamed: true,
                        note: Translations::default(),
                    });
                    mark.note[lang as usize] = culprit.name;
                }
            }
        }
        self.report.law = (run.len() <= LONGEST_DRAWN).then(|| law.name.into());
        self.report.run = Some(script.to_string());
        self.report.lines = line_marks(run, guilty);
    }

    fn end(&mut self, grade: Grade, headline: Translations) {
        self.report.grade = Some(grade);
        self.report.headline = headline;
    }

    fn end_with_error(&mut self, grade: Grade, raised: &Raised) {
        self.end_at(raised.line, grade, both(|_| raised.error.clone()));
    }

    /// Ends with an error in `line`, which is 0 if no line is to blame.
    fn end_at(&mut self, line: u32, grade: Grade, error: Translations) {
        self.end(grade, both(|lang| grid::in_line(lang, line, error[lang as usize].clone())));
        self.report.lines = Vec::from_iter((line > 0).then(|| LineMark {
            line,
            is_blamed: true,
            note: both(|lang| grid::in_line(lang, 0, error[lang as usize].clone())),
        }));
    }
}

/// Says what a run that breaks `law` has done to Alice's money.
fn damage(run: &Timeline, law: Law) -> Translations {
    match wallet::found(run.world().world()).next().map(String::as_str) {
        Some("overdraft") => translations(OVERDRAWN),
        Some("lost_update") => translations(UNBALANCED),
        _ if law == Law::AN_ORDER_IS_CHARGED_ONCE => translations(PAYS_TWICE),
        _ => both(|lang| fill(RESULT.say(lang), &[law.breach.say(lang)])),
    }
}

/// Tells whether a line of SQL begins a call or a `never` query.
fn begins_test(line: &str) -> bool {
    let line = line.to_ascii_lowercase().replace([' ', '\t'], "");
    [RUN, NEVER].iter().any(|marker| line.starts_with(&marker.replace(' ', "")))
}

/// Marks the lines at which a run's programs waited, with notes on its faults.
/// The line to blame is `guilty`, or else that of the request which did the damage.
fn line_marks(mut run: Timeline, guilty: Option<LineMark>) -> Vec<LineMark> {
    let line_of = |run: &Timeline, node: NodeId| Some(run.world().cursor(node)?.line);
    let last_request = if guilty.is_none() { run.index().arrival(run.len()) } else { None };
    let last_request = last_request.map(|message| message.sent as usize);
    let mut notes = BTreeMap::new();
    for step in 1..=run.len() {
        let Some((Some(node), action)) =
            run.record(step).map(|record| (record.node, record.step.action))
        else {
            continue;
        };
        let (moment, note) = match action {
            Action::Pause(_) => (step - 1, Some(PAUSED)),
            Action::Crash { .. } | Action::CrashSending { .. } => (step - 1, Some(CRASHED)),
            _ => (step, (last_request == Some(step)).then_some(DAMAGE)),
        };
        run.seek(moment);
        if let Some(line @ 1..) = line_of(&run, node) {
            let known: &mut Option<Text> = notes.entry(line).or_default();
            *known = note.or(*known);
        }
    }
    let mark = |(line, note): (u32, Option<Text>)| LineMark {
        line,
        is_blamed: note == Some(DAMAGE),
        note: note.map(translations).unwrap_or_default(),
    };
    let mut marks: BTreeMap<_, _> = notes.into_iter().map(|noted| (noted.0, mark(noted))).collect();
    marks.extend(guilty.map(|mark| (mark.line, mark)));
    marks.into_values().collect()
}
