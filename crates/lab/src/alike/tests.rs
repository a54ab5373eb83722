//! Holds each sentence of See as against the run of its figure, as the page gets both. The sentences are read as a user
//! reads them, and none of the code that has written them is used.

use faultline_arenas::Role;
use faultline_arenas::ledger::{Booked, Booking, Cents, Claimed, Payment, Score};
use faultline_arenas::simulation::Health;
use faultline_engine::catalog::Entry;
use faultline_engine::explain::weak_spots::MOST_PLAYED;
use faultline_engine::words::narrate::{is_seen_by, news_of_run, spoken_names};
use faultline_engine::{Instruction, RunFault, catalog};
use faultline_kernel::Action;
use faultline_lessons::stories;

use super::*;

/// The number of steps that are checked of the repetitions in a run without an end.
const REPEATED_STEPS: usize = 50;

fn report(run: &Timeline, step: usize, machine: NodeId) -> AlikeReport {
    let shown =
        Shown { script: Script::of(run, "").to_string(), step: step as u32, ..Shown::default() };
    let mut task = AlikeTask::default();
    task.ask(&AlikeAsk::new(1, Lang::En, shown, machine));
    while task.work().is_some() {}
    task.report
}

fn names(run: &Timeline) -> Vec<String> {
    spoken_names(Lang::En, run.world()).iter().map(|name| name.to_lowercase()).collect()
}

/// Tells whether the sentence about a fault is true at the current step of `run`.
fn is_true_fault(run: &Timeline, said: &str) -> bool {
    let (faults, now, world) = (RunFault::all(run), run.position(), run.world());
    let Some((step, what)) = said.split_once("t step ").and_then(|(_, rest)| rest.split_once(", "))
    else {
        return match said {
            "Nothing has failed." => faults.iter().all(|fault| fault.strikes > now),
            "No fault follows." => faults.iter().all(|fault| fault.strikes <= now),
            _ => said == "Your last fault has not happened.",
        };
    };
    let (what, names) = (what.to_lowercase(), names(run));
    let is_over = what.ends_with("is over.") || what.ends_with("has restarted.");
    faults.iter().filter(|fault| fault.strikes.to_string() == step).any(|fault| {
        let cuts = fault.made.instructions.iter().filter_map(|made| match made {
            Instruction::Do(Action::Cut(from, to)) => Some((*from, *to)),
            _ => None,
        });
        let (verb, holds) = match fault.action {
            Action::Crash { .. } | Action::CrashSending { .. } => {
                (" crash", Some(world.health(fault.victim) == Some(Health::Down)))
            }
            Action::Pause(_) => {
                (" paused", Some(world.health(fault.victim) == Some(Health::Paused)))
            }
            Action::Cut(..) => {
                (" cut", Some(cuts.clone().any(|link| world.cuts().contains(&link))))
            }
            Action::Drop(_) => (" lost", None),
            Action::Duplicate(_) => (" duplicated", None),
            Action::Delay(at, _) => (if at.is_every() { " slower" } else { " delayed" }, None),
            _ => (" clock", None),
        };
        let is_named = |node: NodeId| what.contains(&names[node.index()]);
        let is_ahead = fault.strikes > now;
        what.contains(verb)
            && what.contains(" will ") == is_ahead
            && (is_ahead || holds.is_none_or(|holds| holds != is_over))
            && is_named(fault.victim)
            && (what.contains("cut off") && !what.contains("cut off from")
                || cuts.clone().all(|(from, to)| is_named(from) && is_named(to)))
    })
}

/// Tells whether a sentence about a machine or a payment is true at the current step of `run`.
fn is_true_fact(run: &Timeline, said: &str) -> bool {
    let (score, said) = (run.world().score(), said.to_lowercase());
    let about = (0..)
        .map(NodeId)
        .zip(names(run))
        .filter_map(|(node, name)| Some((node, said.strip_prefix(&(name + " "))?)));
    let Some((node, what)) = about.last() else {
        let outcome = |payment: &Payment| {
            (run.setup().entry.arena.outcome)(payment)
                .text
                .en
                .replace("{times}", &payment.times().to_string())
        };
        return score
            .books
            .payments
            .iter()
            .any(|payment| said.ends_with(&outcome(payment).to_lowercase()));
    };
    let is_about = |payment: &&Payment| {
        let number = format!(" {}", payment.id);
        what.ends_with(&number)
            || what.contains(&(number.clone() + ")"))
            || what.contains(&(number + " "))
            || what.contains('.') && !what.contains('(')
    };
    let has = |score: &Score, is_it: &dyn Fn(&Booking) -> bool| {
        let payments = score.books.payments.iter().filter(is_about);
        payments
            .flat_map(|payment| &payment.bookings)
            .any(|booking| booking.at == node && is_it(booking))
    };
    let has_booked = |score: &Score, sign: i64| {
        // A deposit goes by its number, and a leg of a transfer by its amount.
        let is_amount = |amount: Cents| {
            !what.contains('.')
                || amount.0.signum() == sign
                    && what.contains(amount.to_string().trim_start_matches('-'))
        };
        has(score, &|booking| booking.state == Booked::Done && is_amount(booking.amount))
    };
    if what.contains('.') && (what.contains("debited") || what.contains("credited")) {
        let (sign, mut earlier) = (if what.contains("debited") { -1 } else { 1 }, run.clone());
        let has_ever = (0..=run.position()).any(|step| {
            earlier.seek(step);
            has_booked(&earlier.world().score(), sign)
        });
        let says_ever = !what.contains("not ");
        return (has_ever, has_booked(&score, sign))
            == (says_ever, says_ever && !what.contains("undone"));
    }
    let claims = |is_it: &dyn Fn(Claimed) -> bool| {
        score.claims.iter().any(|claim| claim.lane == node && is_it(claim.kind))
    };
    let events = run
        .index()
        .events_between(1, run.position())
        .iter()
        .filter(|(_, event)| event.node == node);
    let is_negated = what.contains("not ") || what.contains(" no ");
    let holds = match () {
        () if what.contains("credited") => has_booked(&score, 1),
        () if what.contains("stored") => has(&score, &|_| true),
        () if what.contains("the lock") => {
            score.claims.iter().any(|claim| claim.whose == node && matches!(claim.kind, Claimed::Held | Claimed::OnRecord))
        }
        () if what.contains(" lead") => score.claims.iter().any(|claim| (claim.lane, claim.whose) == (node, node) && matches!(claim.kind, Claimed::Leads(_))),
        () if what.contains("promise") || what.contains("the decision") => claims(&|kind| matches!(kind, Claimed::InDoubt | Claimed::Reserved)),
        () if what.contains("the balance") => claims(&|kind| matches!(kind, Claimed::Shows(balance) if what.ends_with(&format!(" {balance}")))),
        () if what.contains("decided to ") => {
            let verb = if what.contains("commit") { "commits" } else { "aborts" };
            let mut decisions = events.filter(|(_, event)| ["commits", "aborts"].contains(&event.verb.name));
            let last = decisions.next_back().filter(|(_, event)| event.verb.name == verb);
            // A crash within the step may have left nothing of it, and several transfers have several decisions.
            let is_open = what.contains('(') || last.is_some_and(|(step, _)| run.record(*step as usize).unwrap().crashed_mid_step().is_some());
            return run.world().role(node) != Some(Role::Bank) && (is_open || last.is_some() != is_negated);
        }
        () => score.claims.iter().any(|claim| {
            (claim.lane, claim.whose) == (node, node) && matches!(claim.kind, Claimed::WorksOn(task) if what.ends_with(&format!(" {task}")))
        }),
    };
    holds != is_negated
}

/// Tells whether a caption is true of `run`, whose figure has “now” at its current step.
fn is_true(run: &Timeline, Caption { fault, fact }: &Caption) -> bool {
    let mut end = run.until(run.len());
    let is_fact_true = if let Some(breach) = fact.strip_prefix("Then: ") {
        end.play_out();
        end.first_damage(end.len()).is_some_and(|(law, step)| {
            step > run.position() && breach == format!("{}.", law.breach.en)
        })
    } else if let Some(news) = fact.strip_prefix("In the end: ") {
        end.play_out();
        let verdict = news_of_run(Lang::En, &end, end.broken().into_iter().map(|(law, _)| law)).0;
        news == verdict + "."
            && end.first_damage(end.len()).is_none_or(|(law, _)| law.is_of_the_end)
    } else {
        fact.trim_end_matches('.').split_terminator(". ").all(|one| is_true_fact(run, one))
    };
    is_fact_true && is_true_fault(run, fault)
}

/// Lists what is wrong with See as at one step of a machine.
fn flaws(run: &Timeline, step: usize, machine: NodeId) -> Vec<String> {
    let (AlikeReport { own, others, ruled_out, .. }, mut flaws) =
        (report(run, step, machine), Vec::new());
    let at = |mut run: Timeline, step: usize| {
        run.seek(step);
        run
    };
    let offered = others.iter().map(|other| {
        (at(runner::replay(&other.script).unwrap(), other.step as usize), &other.caption)
    });
    for (run, caption) in offered.chain([(at(run.clone(), step), &own)]) {
        flaws.extend((!is_true(&run, caption)).then(|| format!("untrue: {caption:?}")));
    }
    let mut captions = Vec::from_iter(
        others.iter().map(|other| &other.caption).chain(ruled_out.iter().map(|(struck, _)| struck)),
    );
    while let Some(caption) = captions.pop() {
        flaws.extend(
            (captions.contains(&caption) || *caption == own).then(|| format!("twice: {caption:?}")),
        );
    }
    flaws.extend(
        others
            .iter()
            .filter(|other| other.caption.fact == own.fact)
            .map(|_| format!("no difference: {own:?}")),
    );
    let sender =
        run.index().arrival(step).map(|line| format!(" from {}.", names(run)[line.from.index()]));
    for (_, reason) in ruled_out.iter().filter(|(_, reason)| reason.starts_with("Ruled out by “"))
    {
        flaws.extend(
            sender
                .as_ref()
                .is_none_or(|sender| !reason.to_lowercase().ends_with(sender))
                .then(|| reason.clone()),
        );
    }
    flaws
}

fn suggestions(arena: &str, id: &str) -> impl Iterator<Item = Timeline> {
    stories::scripts(catalog::find(arena, id).unwrap()).skip(1).map(|script| {
        let mut run = script.play().timeline;
        run.play_out();
        // Where a machine retries for ever, the run only repeats itself after its last news.
        let last_news = run.index().news().last().map_or(0, |(step, _)| *step as usize);
        if run.len() > MOST_PLAYED { run.until(last_news + REPEATED_STEPS) } else { run }
    })
}

/// Lists each step of a run with the machine that sees it.
fn sightings(run: &Timeline) -> impl Iterator<Item = (usize, NodeId)> {
    let steps = (1..=run.len()).filter_map(|step| Some((step, run.index().node(step)?)));
    steps.filter(|(step, node)| is_seen_by(run, *node, *step))
}

/// Lists what is wrong at each step of each of a protocol's suggestions.
fn flaws_of(entry: &Entry) -> Vec<String> {
    let mut wrong = Vec::new();
    for (nth, run) in suggestions(entry.arena.id, entry.id).enumerate() {
        for (step, machine) in sightings(&run) {
            let place = format!("{}/{}, suggestion {nth}, step {step}", entry.arena.id, entry.id);
            wrong.extend(
                flaws(&run, step, machine).into_iter().map(|flaw| format!("{place}: {flaw}")),
            );
        }
    }
    wrong
}

#[test]
#[ignore = "thorough"]
fn in_every_suggestion_each_caption_is_true_of_its_run_and_of_no_other() {
    let entries = catalog::all().filter(|entry| !entry.knobs.run_programs());
    // Each step takes two searches, so each protocol gets a thread.
    let wrong = std::thread::scope(|scope| {
        let checks = Vec::from_iter(entries.map(|entry| scope.spawn(|| flaws_of(entry))));
        Vec::from_iter(checks.into_iter().flat_map(|check| check.join().unwrap()))
    });
    assert!(
        wrong.is_empty(),
        "{}",
        wrong.join(
            "
"
        )
    );
}

#[test]
fn the_check_refuses_a_wrong_tense_step_machine_or_fact() {
    let script = "run commit/two-phase\nat 0s submit transfer 7\nplay until bank-north applies\ncrash bank-south 1s\nplay 2s";
    let run = runner::replay(script).unwrap();
    let step = RunFault::all(&run)[0].step;
    let holds = |fault: String, fact: &str| is_true(&run, &Caption { fault, fact: fact.into() });
    let right = || format!("At step {step}, bank-south crashed, and it has restarted.");
    assert!(holds(right(), "bank-north has debited 100.00."));
    for (old, new) in [
        (", and it has restarted", ""),
        ("crashed", "will crash"),
        ("south", "north"),
        ("step ", "step 1"),
    ] {
        assert!(!holds(right().replace(old, new), ""), "{old}");
    }
    for fact in [
        "bank-north has not debited 100.00.",
        "bank-north has debited 100.00, and undone that.",
        "bank-north has not decided to commit.",
        "The coordinator has decided to abort.",
    ] {
        assert!(!holds(right(), fact), "{fact}");
    }
}

#[test]
fn a_bank_that_was_told_to_commit_and_a_saga_that_ends_overdrawn_get_true_captions() {
    for id in ["three-phase", "saga"] {
        let run = suggestions("commit", id).next().unwrap();
        assert_eq!(
            Vec::from_iter(sightings(&run).flat_map(|(step, node)| flaws(&run, step, node))),
            [""; 0]
        );
    }
}

#[test]
fn kafka_learns_of_a_crash_from_the_heartbeat_that_does_not_come() {
    let run = suggestions("queue", "kafka").next().unwrap();
    let kafka = sightings(&run).filter(|(_, node)| names(&run)[node.index()] == "kafka");
    let mut reasons =
        kafka.flat_map(|(step, node)| report(&run, step, node).ruled_out).map(|(_, reason)| reason);
    assert!(
        reasons.any(|reason| reason.starts_with("Ruled out by silence: ")
            && reason.contains("from worker-a"))
    );
}

#[test]
fn a_credit_that_was_reversed_is_not_denied() {
    let run = suggestions("commit", "saga").next().unwrap();
    let north = names(&run).iter().position(|name| name == "bank-north").unwrap();
    let own = report(&run, run.len(), NodeId(north as u8)).own;
    assert_eq!(own.fact, "bank-south has credited 100.00, and undone that.");
}
