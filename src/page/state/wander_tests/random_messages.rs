//! Random messages of every kind.

use faultline_engine::explain::cures;
use faultline_engine::explain::weak_spots::{Spot, SpotFault, SpotTarget};
use faultline_engine::measure::rush::RushDial;
use faultline_engine::replay::interference;
use faultline_engine::run::partition::Partition;
use faultline_engine::script::View;
use faultline_engine::{Instruction, Timeline, catalog};
use faultline_kernel::{Action, Jump, NodeId, Span};
use faultline_lab::{Command, Goal};
use faultline_lessons::LESSONS;
use faultline_lessons::chapters::CHAPTERS;
use faultline_lessons::exercise::ExerciseKind;
use faultline_lessons::listings::{LineId, Listings};
use faultline_lessons::plan::{BUILT_IN, Plan};
use rand::RngExt;
use rand_pcg::Pcg32;

use crate::page::places::code::{CodeMessage, Opened};
use crate::page::places::learn::LearnMessage;
use crate::page::places::learn::fix::FixMessage;
use crate::page::places::learn::repair::RepairMessage;
use crate::page::places::learn::review::ReviewMessage;
use crate::page::places::learn::your_turn::Grip;
use crate::page::places::playground;
use crate::page::places::playground::choice::Choice;
use crate::page::places::playground::rush::RushMessage;
use crate::page::places::teach::TeachMessage;
use crate::page::places::teach::homework::{HomeworkMessage, HomeworkTask};
use crate::page::places::teach::turning::SlidePosition;
use crate::page::player::flow::Hold;
use crate::page::player::hand::{FaultSource, HandMessage};
use crate::page::player::inspect::InspectTab;
use crate::page::questions::comparison::CompareMessage;
use crate::page::questions::weak_spots::SpotsMessage;
use crate::page::shell::place::Editor;
use crate::page::shell::route::Route;
use crate::page::state::message::Message;
use crate::page::state::{Act, Dialog, DisplayMode, LabAct, PlayAct, State};

/// The number of [`Message`] variants that the thorough test must send. A new variant needs an arm in [`message`].
pub(super) const KINDS: usize = 29;

/// Makes a message, or none if the chosen kind has no control on the screen.
pub(super) fn message(rng: &mut Pcg32, page: &State) -> Option<Message> {
    let (nth, is_player) = (rng.random_range(0..4), !page.screen.is_home);
    let is_free = is_player && page.is_free();
    let is_review = is_player && page.run().review_task().is_some();
    Some(match rng.random_range(0..67) {
        0..=24 if is_player && page.is_at_fix() => Message::Fix(fix(rng)?),
        0..=24 if page.rush_shown().is_some() => Message::Rush(rush(rng)?),
        0..=24 if page.weak_spots.shown.is_some() => Message::WeakSpots(on_map(rng)?),
        0..=24 if page.level_shown().is_some() => Message::Repair(repair(rng)?),
        0..=39 if page.hand.is_some() => Message::Hand(in_hand(rng)?),
        0..=1 if is_free => Message::Hand(HandMessage::Take(FaultSource::Tray(nth), 0)),
        0..=24 if is_review => Message::Review(review(rng, page)?),
        0..=15 if page.shows_slides() => Message::Act(Act::Clicker { onward: nth > 0 }),
        0..=29 => Message::Act(act(rng, page)?),
        30..=35 if is_player => Message::Act(key(rng)?),
        30..=38 => Message::Go(Route::parse(&address(rng)?)?),
        39 => Message::Arrive(DisplayMode::Whole, address(rng)?),
        40..=44 => Message::Teach(teach(rng, page)?),
        45..=47 => Message::Learn(learn(rng)?),
        48 => Message::Homework(homework(rng, page)?),
        49 => Message::Code(code(rng, page)?),
        50 if page.route() == Route::Home(page.runs.get(nth)?.place) => {
            Message::Playground(Choice::Run(nth))
        }
        50 => Message::Playground(Choice::Find("lock".into())),
        51 => Message::GoToStep(rng.random_range(0..30)),
        52 => Message::Inspect(page.inspected().xor(Some(InspectTab::History))),
        53 => Message::ToggleCode,
        54 => Message::ResetCode,
        55 => Message::ToggleMore,
        56 => Message::View(one(rng, &[None, Some(View::Both), Some(View::Timeline)])?),
        57 => Message::Hold(one(rng, &[None, None, Some(Hold::Slow), Some(Hold::Stop)])?),
        58 => Message::Hidden(nth == 0),
        59 if is_free => {
            Message::Replay(interference::list(&page.run().look(), page.run().look().len() / 2))
        }
        60 if is_free => Message::Live,
        61 if is_free => Message::Resize(3 + nth as u64),
        62 if is_free => Message::ToggleStream,
        63 if is_free => Message::DepositAt(NodeId(1)),
        64 if nth == 1 => Message::Act(Act::Why { law: String::new(), found: None }),
        64 => Message::KeyMoment { onward: nth > 0 },
        66 => Message::WeakSpots(SpotsMessage::Open),
        65 if page.rivals.list.is_some() => Message::Compare(CompareMessage::Choose(nth)),
        65 if page.comparison.is_some() => Message::Compare(CompareMessage::Adopt),
        65 => {
            Message::Compare(one(rng, &[CompareMessage::WithRunBefore, CompareMessage::OpenList])?)
        }
        _ => return None,
    })
}

fn repair(rng: &mut Pcg32) -> Option<RepairMessage> {
    use RepairMessage::{BringBack, Check, Hint, StartOver, StepThrough, UseSolution, Write};
    one(rng, &[Write("pass".into()), Check, Hint, UseSolution, StartOver, BringBack, StepThrough])
}

fn on_map(rng: &mut Pcg32) -> Option<SpotsMessage> {
    use SpotsMessage::{Around, Close, Fix, Try, Watch};
    let (nth, fault) = (rng.random_range(0..4), one(rng, &SpotFault::all(Span::s(1)))?);
    let spot = Spot::new(0, 1, SpotTarget::Lane);
    one(rng, &[Close, Try(fault), Around(50 * nth), Fix(nth), Watch(nth, spot)])
}

fn one<T: Clone>(rng: &mut Pcg32, all: &[T]) -> Option<T> {
    all.get(rng.random_range(0..all.len().max(1))).cloned()
}

fn fault(rng: &mut Pcg32, run: &Timeline) -> Option<Act> {
    let node = NodeId(rng.random_range(0..run.world().names().len() as u8));
    let lasts = one(rng, &[None, Some(Span::ms(300)), Some(Span::s(40))])?;
    let flight = one(rng, &run.world().flights()).map(|it| it.at);
    let action = match rng.random_range(0..9) {
        0 => Action::Crash { node, keep: 0 },
        1 => Action::Restart(node),
        2 => Action::Pause(node),
        3 => Action::Resume(node),
        4 => Action::Jump(node, Jump::Forward(Span::s(10))),
        5 => Action::Drop(flight?),
        6 => Action::Duplicate(flight?),
        7 => Action::Delay(flight?, Span::s(5)),
        _ => {
            let wall = Partition::around(node, &run.world().machines());
            return Some(Act::Give(
                wall.cuts().map(|(from, to)| Instruction::Do(Action::Cut(from, to))).collect(),
                lasts,
            ));
        }
    };
    let instruction = Instruction::Do(action);
    let lasts = if instruction.inverse().is_some() { lasts } else { None };
    Some(Act::Give(vec![instruction], lasts))
}

fn act(rng: &mut Pcg32, page: &State) -> Option<Act> {
    let (run, nth) = (page.run().look(), rng.random_range(0..4));
    let protocol = playground::id(one(rng, &catalog::all().collect::<Vec<_>>())?);
    let knobs = run.setup().entry.knobs;
    Some(match rng.random_range(0..37) {
        0 => Act::OpenLesson(one(rng, &LESSONS)?.id),
        1..=4 => Act::Lesson { onward: nth > 0 },
        5 => Act::Predict(nth),
        6 => Act::OpenProtocol(protocol),
        7 => Act::Protocol(protocol),
        8 => {
            let switch = one(rng, knobs.switches)?;
            Act::Set(switch.name, one(rng, switch.values)?.name.into())
        }
        9 => Act::Set(one(rng, knobs.quantities)?.name, (nth + 1).to_string()),
        10..=14 => fault(rng, &run)?,
        15..=18 => Act::Step,
        19 => Act::Back,
        20 => Act::Seek(rng.random_range(0..=run.len())),
        21 | 22 => Act::Play(PlayAct::Request(nth)),
        23 => Act::Play(PlayAct::Approach(nth)),
        24 => Act::Play(PlayAct::RemoveFault(nth)),
        25 => Act::Play(PlayAct::FaultLasts(nth, one(rng, &[None, Some(Span::s(1))])?)),
        26 => Act::Play(one(rng, &[PlayAct::Undo, PlayAct::BeginAgain])?),
        27 => Act::Play(PlayAct::Risk(one(rng, &cures::avoided_mistakes(run.setup()))?)),
        28 => Act::Why { law: String::new(), found: Some(nth as u32) },
        29 => Act::Challenge(one(rng, &LESSONS).map(|it| it.id)),
        30 => one(rng, &[Act::Draft(Some(protocol.clone())), Act::Code(protocol), Act::NextLang])?,
        31..=33 => Act::Follow(page.ways()[nth].to_string()),
        34 => Act::Follow(format!("learn/{}/fix", one(rng, &LESSONS[..8])?.id)),
        35 => Act::Escape,
        _ => Act::Follow(one(
            rng,
            &[String::new(), format!("play-{protocol}"), "lesson-the-herd-9".into()],
        )?),
    })
}

fn key(rng: &mut Pcg32) -> Option<Act> {
    let form = Act::Lab(LabAct::Ask(Command::Form(Goal::Prove), None));
    let dialog = Act::Dialog(one(rng, &[None, Some(Dialog::Script), Some(Dialog::Lessons)])?);
    let (on, vote) = (Act::Clicker { onward: true }, Act::Vote { choice: 0, count: 3 });
    one(rng, &[Act::Tick, Act::TogglePlay, Act::Present, Act::CountHands, form, dialog, on, vote])
}

fn address(rng: &mut Pcg32) -> Option<String> {
    let chapter = &CHAPTERS[rng.random_range(0..CHAPTERS.len())];
    Some(match rng.random_range(0..8) {
        0 | 1 => format!("learn/{}/{}", chapter.review(), one(rng, &["mark", "break", "fix"])?),
        2 => format!("learn/{}/table", chapter.id),
        3 => "learn/homework/balance-break.locks-break".into(),
        4 => "playground/lock/redis/rush-hour".into(),
        5 => "playground/agree/raft".into(),
        6 => "learn/repair".into(),
        _ => "code/script".into(),
    })
}

fn fix(rng: &mut Pcg32) -> Option<FixMessage> {
    use FixMessage::{Attack, Back, Choose, Stop, Watch, Write};
    let pick = rng.random_range(0..5);
    one(rng, &[Choose(pick), Watch(0), Back, Attack, Stop, Write])
}

fn rush(rng: &mut Pcg32) -> Option<RushMessage> {
    use RushMessage::{
        ClearFaults, Leave, Mend, OneOrder, Onward, Search, Skip, TogglePlay, Turn, Watch,
    };
    let turn = Turn(one(rng, &RushDial::ALL)?, 10);
    one(
        rng,
        &[
            turn,
            Onward,
            Mend(0),
            ClearFaults,
            TogglePlay,
            Skip,
            Watch(0, 3),
            Search(0),
            OneOrder,
            Leave,
        ],
    )
}

fn review(rng: &mut Pcg32, page: &State) -> Option<ReviewMessage> {
    use ReviewMessage::{GoToMoment, Hint, Mark, Restart};
    let roles = Listings::of(page.run().look().setup()).roles;
    let line = LineId { role: 0, line: rng.random_range(0..roles.first()?.lines.len()) };
    one(rng, &[Mark(line), Hint, Restart, GoToMoment])
}

fn teach(rng: &mut Pcg32, page: &State) -> Option<TeachMessage> {
    use TeachMessage::{
        AddSlide, Copy, Jump, Part, Present, Resume, SetExercise, ShiftCountdown, Vary, Write,
    };
    let nth = rng.random_range(0..3);
    if page.shows_slides() {
        let slide =
            one(rng, &[SlidePosition::Title, SlidePosition::Lesson, SlidePosition::After(nth)])?;
        let exercise = SetExercise(one(rng, &ExerciseKind::ALL)?);
        return one(
            rng,
            &[Jump((nth, slide)), Part(nth + 1), exercise, Vary(None), ShiftCountdown(true)],
        );
    }
    let (_, lessons, minutes) = one(rng, &BUILT_IN)?;
    let plan = Plan { lessons: lessons.to_vec(), minutes, ..Plan::default() };
    let at_home = [Resume, Write, Copy(lessons[0]), AddSlide("Lunch".into(), "At noon.".into())];
    if nth == 0 { one(rng, &at_home) } else { Some(Present(plan)) }
}

fn learn(rng: &mut Pcg32) -> Option<LearnMessage> {
    use LearnMessage::{DragLease, Find, LeaveCourse, RestartCourse, TakeClosing};
    let grip = LearnMessage::Grip(one(rng, &[Grip::Down, Grip::Up, Grip::Press])?);
    let (find, drag) = (Find("lease".into()), DragLease(Span::s(1)));
    one(rng, &[grip, find, drag, LearnMessage::Hint(true), LeaveCourse, RestartCourse, TakeClosing])
}

fn homework(rng: &mut Pcg32, page: &State) -> Option<HomeworkMessage> {
    use HomeworkMessage::{Collect, ForgetMarks, Judge, Name, Set};
    let tasks = ["review-locks/break", "repair/undo"].into_iter().filter_map(HomeworkTask::with_id);
    let set = Set(tasks.collect(), page.screen.is_home);
    let hand_in = include_str!("../../../../tests/data/released/9e5a4c9/hand-in-student-1.txt");
    one(
        rng,
        &[
            Name("Student 1".into()),
            set,
            Collect(String::new(), hand_in.into()),
            Judge,
            ForgetMarks,
        ],
    )
}

fn code(rng: &mut Pcg32, page: &State) -> Option<CodeMessage> {
    const SCRIPT: &str = "run lock/none\nat 0s submit order 42\nplay until quiet\n";
    if page.editor_shown() != Some(Editor::Script) {
        return one(rng, &[CodeMessage::EditTwin, CodeMessage::LeaveExercise]);
    }
    let opened = Opened::new(Editor::Script, page.lang, SCRIPT, &[]).ok()?;
    one(rng, &[CodeMessage::Example(Editor::Script, SCRIPT), CodeMessage::Ask(opened)])
}

fn in_hand(rng: &mut Pcg32) -> Option<HandMessage> {
    use HandMessage::{Drop, Nudge, Scroll, Work};
    let later = rng.random_bool(0.7);
    one(rng, &[Nudge { later }, Nudge { later }, Scroll { later }, Work, Drop])
}
