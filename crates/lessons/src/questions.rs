//! Predictions: the choices, the right one, and the steps that decided it.

use faultline_arenas::Role;
use faultline_arenas::ledger::{Account, Booked, Books, Cents, Claim, Claimed, Payment, PaymentId};
use faultline_engine::Index;
use faultline_engine::script::About;
use faultline_engine::words::narrate::{span, step_sentence};
use faultline_engine::words::{Lang, Text, say};
use faultline_kernel::NodeId;

use crate::choices::{Choice, comes_before, with_truth};
use crate::rehearsal::Rehearsal;

const MOST_REASONS: usize = 3;

const DECISIVE: [&str; 9] =
    ["charges", "refuses", "declines", "gives-up", "applies", "undoes", "drops", "credits", "sees"];

pub(super) struct Answer {
    pub(super) choices: Vec<Choice>,
    pub(super) truth: usize,
    /// A wrong number that is offered only to a learner who has it as a stored answer.
    pub(super) withheld: Option<Choice>,
    /// The steps that decided the answer.
    pub(super) reasons: Vec<usize>,
    /// The lock service, if the protocol has one.
    service: Option<NodeId>,
    order: Option<PaymentId>,
    /// Whether the balance in question is what its owner is shown.
    is_shown: bool,
}

impl Answer {
    pub(super) fn of(about: About, rehearsal: &mut Rehearsal, at: usize) -> Answer {
        let (choices, truth) = match about {
            About::OnRecord | About::Believers | About::BelieverCount => {
                let claims = rehearsal.timeline().index().claims(at);
                about_the_lock(about, &rehearsal.workers(), claims)
            }
            About::Charges | About::Balance(_) => about_money(about, rehearsal, at),
            About::Total => about_money(about, rehearsal, at),
            About::Told => about_recipients(rehearsal, at),
            About::Waits(_) | About::Done => about_the_banks(about, rehearsal, at),
            About::Leaders => about_the_leaders(rehearsal, at),
            About::Cached => about_the_cache(rehearsal, at),
            About::Reads | About::Proposals => {
                let times = counted(about, rehearsal.timeline().index(), at).len();
                (Vec::new(), Choice::Times(times as u32))
            }
        };
        let reasons = reasons(about, rehearsal, at);
        let index = rehearsal.timeline().index();
        let changes = index.claim_changes().iter();
        let on_record = changes.flat_map(|(_, claims)| Claimed::OnRecord.among(claims));
        let service = on_record.map(|claim| claim.lane).next();
        let order = rehearsal.books(0).payments.first().cloned();
        let price = order.as_ref().map_or(Cents::whole(1), |order| order.amount);
        let (choices, truth) = with_truth(choices, truth, price, at);
        let is_shown = !rehearsal.timeline().world().score().reads.is_empty();
        let order = order.map(|order| order.id);
        Answer { choices, truth, withheld: None, reasons, service, order, is_shown }
    }

    /// Shifts numeric choices towards `rival`, the likeliest wrong answer, if the right answer then comes first or
    /// last.
    ///
    /// Otherwise the middle choice would nearly always be right: paid once, between never and twice.
    pub(super) fn shift_towards(&mut self, rival: &Choice) {
        let (truth, last) = (&self.choices[self.truth], self.choices.len() - 1);
        let end = if comes_before(rival, truth) { last } else { 0 };
        let is_number = matches!(truth, Choice::Times(_) | Choice::Money(_));
        if !is_number || last < 2 || self.truth.abs_diff(end) != 1 {
            return;
        }
        // Keep at least three choices.
        let added = if last == 2 { self.choices[last - end].next_after(truth) } else { None };
        if last > 2 || added.is_some() {
            self.withheld = Some(self.choices.remove(end));
            self.truth -= usize::from(end == 0);
        }
        if let Some(added) = added {
            self.offer(added);
        }
    }

    /// Inserts a choice in sorted order, unless it is already offered.
    pub(super) fn offer(&mut self, other: Choice) {
        if !self.choices.contains(&other) {
            let place = self.choices.iter().take_while(|it| comes_before(it, &other)).count();
            self.choices.insert(place, other);
            self.truth += usize::from(place <= self.truth);
        }
    }

    pub(super) fn asks(&self, lang: Lang, names: &[String], moment: &str, about: About) -> String {
        let service = self.service.and_then(|id| names.get(id.index()).cloned());
        let order = self.order.map_or_else(String::new, |order| order.to_string());
        let service = service.unwrap_or_else(|| say(lang, "the lock service", "锁服务", &[]));
        let ask = |en, zh, value: &str| say(lang, en, zh, &[value]);
        let asks = match about {
            About::OnRecord => {
                ask("who will hold the lock according to {}?", "{} 登记的持有者会是谁？", &service)
            }
            About::Believers => {
                ask("who will believe they hold the lock?", "谁会认为自己持有锁？", "")
            }
            About::BelieverCount => ask(
                "how many workers will believe they hold the lock?",
                "会有几个 worker 认为自己持有锁？",
                "",
            ),
            About::Charges => ask(
                "how many times will order {} have been charged?",
                "订单 {} 一共会被扣几次款？",
                &order,
            ),
            About::Balance(owner) if self.is_shown => {
                ask("which balance will {} see?", "{} 会看到多少余额？", &capital(owner))
            }
            About::Balance(owner) => {
                ask("what will be in {}’s account?", "{} 的账户里会有多少钱？", owner)
            }
            About::Told => {
                ask("how many workers will {} notify?", "{} 会通知几个 worker？", &service)
            }
            About::Waits(Claimed::Reserved) => {
                ask("who will have set money aside?", "哪些银行冻结着钱？", "")
            }
            About::Waits(_) => ask("who will be in doubt?", "哪些银行仍未决？", ""),
            About::Done => {
                ask("which banks will have booked transfer {}?", "哪家银行会提交转账 #{}？", &order)
            }
            About::Leaders => {
                ask("who will take itself for the leader?", "谁会认为自己是领导者？", "")
            }
            About::Total => {
                ask("how much will all accounts hold together?", "所有账户一共会有多少钱？", "")
            }
            About::Cached => {
                ask("which balance will the cache have?", "缓存里的余额会是多少？", "")
            }
            About::Reads => {
                ask("how often will the database have been asked?", "一共查了几次数据库？", "")
            }
            About::Proposals => {
                ask("how often will the replicas have proposed?", "各副本一共提议了几次？", "")
            }
        };
        say(lang, "{}, {}", "{}，{}", &[moment, &asks])
    }

    pub(super) fn why(&self, lang: Lang, rehearsal: &Rehearsal) -> String {
        let timeline = rehearsal.timeline();
        let sentences = self.reasons.iter().filter_map(|step| {
            let sentence = step_sentence(lang, timeline.world(), &*timeline.record(*step)?);
            let time = span(lang, timeline.index().time(*step));
            Some(say(lang, "At {}: {}", "{}时：{}", &[&time, &sentence]))
        });
        let sentences: Vec<String> = sentences.collect();
        if sentences.is_empty() {
            return say(lang, "Nothing so far has changed this.", "到目前为止没有任何变化。", &[]);
        }
        sentences.join(Text::new(" ", "").say(lang))
    }
}

fn capital(name: &str) -> String {
    let (first, rest) = name.split_at(name.len().min(1));
    first.to_uppercase() + rest
}

fn about_the_lock(about: About, workers: &[NodeId], claims: &[Claim]) -> (Vec<Choice>, Choice) {
    match about {
        About::BelieverCount => {
            let choices = (0..=workers.len()).map(Choice::Workers).collect();
            (choices, Choice::Workers(Claimed::Believed.among(claims).count()))
        }
        About::Believers => {
            let groups = groups(workers);
            let of_size = |size| groups.iter().filter(move |group| group.len() == size).cloned();
            let choices = (0..=workers.len()).flat_map(of_size).map(Choice::Nodes).collect();
            (choices, Choice::Nodes(lanes(Claimed::Believed, claims)))
        }
        _ => {
            let choices = workers.iter().map(|worker| vec![*worker]).chain([Vec::new()]);
            let holder = Claimed::OnRecord.among(claims).map(|claim| claim.whose).take(1);
            (choices.map(Choice::Nodes).collect(), Choice::Nodes(holder.collect()))
        }
    }
}

/// Counts the workers to which step `at` sends a message, except the worker that it replies to.
fn about_recipients(rehearsal: &Rehearsal, at: usize) -> (Vec<Choice>, Choice) {
    let index = rehearsal.timeline().index();
    let messages = index.messages();
    let answered = index.arrivals_between(at, at).iter().map(|(_, number)| *number as usize);
    let answered: Vec<NodeId> = answered.map(|number| messages[number].from).collect();
    let sent_to = |worker: &NodeId| {
        messages[index.sent_between(at, at)].iter().any(|line| line.to == *worker)
    };
    let workers = rehearsal.workers();
    let recipients =
        workers.iter().filter(|worker| sent_to(worker) && !answered.contains(worker)).count();
    ((0..=workers.len()).map(Choice::Workers).collect(), Choice::Workers(recipients))
}

fn about_the_banks(about: About, rehearsal: &mut Rehearsal, at: usize) -> (Vec<Choice>, Choice) {
    let banks = rehearsal.timeline().world().nodes_as(Role::Bank);
    let truth = if let About::Waits(claimed) = about {
        lanes(claimed, rehearsal.timeline().index().claims(at))
    } else {
        let payments = rehearsal.books(at).payments;
        let done = |bank: &NodeId| {
            payments.iter().flat_map(|it| it.booked(Booked::Done)).any(|it| it.at == *bank)
        };
        banks.iter().copied().filter(done).collect()
    };
    (groups(&banks).into_iter().map(Choice::Nodes).collect(), Choice::Nodes(truth))
}

fn about_the_leaders(rehearsal: &Rehearsal, at: usize) -> (Vec<Choice>, Choice) {
    let replicas = rehearsal.timeline().world().nodes_as(Role::Replica);
    let truth = leaders(rehearsal.timeline().index().claims(at));
    (groups(&replicas).into_iter().map(Choice::Nodes).collect(), Choice::Nodes(truth))
}

/// Lists the nodes that believe they are the leader, in any term.
fn leaders(claims: &[Claim]) -> Vec<NodeId> {
    let leads = |it: &&Claim| matches!(it.kind, Claimed::Leads(_)) && it.lane == it.whose;
    claims.iter().filter(leads).map(|it| it.lane).collect()
}

/// Lists the step of each read or proposal up to step `at`.
fn counted(about: About, index: &Index, at: usize) -> Vec<usize> {
    let verb = if matches!(about, About::Reads) { "reads" } else { "proposes" };
    let events = index.events_between(1, at).iter();
    let counted = events.filter(|(_, event)| event.verb.name == verb);
    counted.map(|(step, _)| *step as usize).collect()
}

/// Returns the choices for the cached balance (old, new or missing), and the right answer.
fn about_the_cache(rehearsal: &mut Rehearsal, at: usize) -> (Vec<Choice>, Choice) {
    let balances = [0, at].map(|step| Choice::Money(rehearsal.books(step).accounts[0].balance));
    let truth = cached(rehearsal.timeline().index().claims(at));
    (
        balances.into_iter().chain([Choice::None]).collect(),
        truth.map_or(Choice::None, Choice::Money),
    )
}

fn cached(claims: &[Claim]) -> Option<Cents> {
    claims.iter().find_map(|claim| match claim.kind {
        Claimed::Shows(balance) if claim.lane != claim.whose => Some(balance),
        _ => None,
    })
}

/// Lists all subsets of `workers`, each in the original order.
fn groups(workers: &[NodeId]) -> Vec<Vec<NodeId>> {
    workers.iter().fold(vec![Vec::new()], |groups, worker| {
        let with = groups.iter().map(|group| {
            let mut group = group.clone();
            group.push(*worker);
            group
        });
        groups.iter().cloned().chain(with.collect::<Vec<_>>()).collect()
    })
}

/// Returns the choices and the right answer for a question on charges or balances. The choices assume that any number
/// of workers may charge. In a transfer between banks, a balance may also rise.
fn about_money(about: About, rehearsal: &mut Rehearsal, at: usize) -> (Vec<Choice>, Choice) {
    let (before, after) = (rehearsal.books(0), rehearsal.books(at));
    let most = match rehearsal.workers().len() {
        // Customers pay in, each of them once.
        0 => before.payments.len(),
        workers => workers,
    } as u32;
    if about == About::Charges {
        let charges = after.payments.first().map_or(0, Payment::times);
        return ((0..=most).map(Choice::Times).collect(), Choice::Times(charges));
    }
    let price = before.payments.first().map_or(0, |order| order.amount.0);
    let times = if is_between_banks(rehearsal) {
        -1..=1
    } else if held(about, &before) < price {
        // The balance is too low for a charge, so it can only rise.
        -i64::from(most)..=0
    } else {
        0..=i64::from(most)
    };
    let choices = times.map(|times| Choice::Money(Cents(held(about, &before) - times * price)));
    (choices.collect(), Choice::Money(Cents(held(about, &after))))
}

fn is_between_banks(rehearsal: &Rehearsal) -> bool {
    rehearsal.timeline().world().nodes_as(Role::Bank).len() > 1
}

fn has_several_payments(rehearsal: &Rehearsal) -> bool {
    rehearsal.timeline().world().books().payments.len() > 1
}

/// Returns the cents in the account that the question is about, or else in all accounts.
fn held(about: About, books: &Books) -> i64 {
    let counts = |account: &&Account| match about {
        About::Balance(owner) => account.owner == owner,
        _ => true,
    };
    books.accounts.iter().filter(counts).map(|account| account.balance.0).sum()
}

/// Lists the steps that decided the answer at step `at`.
fn reasons(about: About, rehearsal: &mut Rehearsal, at: usize) -> Vec<usize> {
    let index = rehearsal.timeline().index();
    let steps = match about {
        About::OnRecord => latest(index, at, |before, after| {
            !Claimed::OnRecord.among(before).eq(Claimed::OnRecord.among(after))
        }),
        About::Believers | About::BelieverCount => beginnings(Claimed::Believed, index, at),
        About::Waits(claimed) => beginnings(claimed, index, at),
        About::Told => vec![at],
        About::Done => decisive(index, at),
        About::Leaders => latest(index, at, |before, after| leaders(before) != leaders(after)),
        About::Cached => latest(index, at, |before, after| cached(before) != cached(after)),
        About::Reads | About::Proposals => {
            counted(about, index, at).last().copied().into_iter().collect()
        }
        _ if is_between_banks(rehearsal) || has_several_payments(rehearsal) => {
            let mut steps = decisive(index, at);
            let mut held = |step| held(about, &rehearsal.books(step));
            steps.retain(|step| held(step - 1) != held(*step));
            steps
        }
        _ => decisive(index, at),
    };
    // Sort the steps, and keep the last few.
    let mut reasons: Vec<usize> = Vec::new();
    for step in steps {
        reasons.insert(reasons.partition_point(|earlier| *earlier <= step), step);
    }
    reasons.split_off(reasons.len().saturating_sub(MOST_REASONS))
}

/// Lists the steps up to `at` with a `DECISIVE` event, such as a charge.
fn decisive(index: &Index, at: usize) -> Vec<usize> {
    let events = index.events_between(1, at).iter();
    let decisive = events.filter(|(_, event)| DECISIVE.contains(&event.verb.name));
    decisive.map(|(step, _)| *step as usize).collect()
}

/// Lists the step at which each current claim of this kind began.
/// Without such claims, returns the step at which the last claim ended.
fn beginnings(kind: Claimed, index: &Index, at: usize) -> Vec<usize> {
    let began = lanes(kind, index.claims(at)).into_iter().flat_map(|who| {
        latest(index, at, |before, after| {
            !lanes(kind, before).contains(&who) && lanes(kind, after).contains(&who)
        })
    });
    let began: Vec<usize> = began.collect();
    if began.is_empty() {
        latest(index, at, |before, after| lanes(kind, before) != lanes(kind, after))
    } else {
        began
    }
}

fn lanes(kind: Claimed, claims: &[Claim]) -> Vec<NodeId> {
    kind.among(claims).map(|claim| claim.lane).collect()
}

/// Finds the last step up to `at` whose change of the claims satisfies `is(before, after)`.
fn latest(index: &Index, at: usize, is: impl Fn(&[Claim], &[Claim]) -> bool) -> Vec<usize> {
    let all = index.claim_changes();
    let changes = all.iter().zip(all.iter().skip(1)).rev();
    changes
        .filter(|(_, (step, _))| *step as usize <= at)
        .find(|((_, before), (_, after))| is(before, after))
        .map(|(_, (step, _))| *step as usize)
        .into_iter()
        .collect()
}
