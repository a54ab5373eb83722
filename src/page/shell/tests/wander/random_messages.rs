//! Random messages of every kind.

use faultline_engine::explain::cures;
use faultline_engine::explain::weak_spots::{Spot, SpotFault, SpotTarget};
use faultline_engine::measure::rush::RushDial;
use faultline_engine::own_names::Nameable;
use faultline_engine::replay::interference;
use faultline_engine::run::partition::Partition;
use faultline_engine::script::{Script, Show, View};
use faultline_engine::{Instruction, Timeline, catalog};
use faultline_kernel::{Action, Jump, NodeId, Span};
use faultline_lab::{Command, Goal};
use faultline_lessons::LESSONS;
use faultline_lessons::chapters::CHAPTERS;
use faultline_lessons::editing::{Edit, Field};
use faultline_lessons::exercise::ExerciseKind;
use faultline_lessons::listings::{LineId, Listings};
use faultline_lessons::plan::{BUILT_IN, Extra};
use faultline_player::base::choices::{Dialog, DisplayMode};
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::route::{Route, protocol_id};
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::PlayerMessage;
use faultline_player::player::drag::DragMessage;
use faultline_player::player::drag::held::{FaultSource, HeldFault};
use faultline_player::player::flow::Hold;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::inspect::InspectTab;
use faultline_player::player::preferences::PreferencesMessage;
use faultline_player::player::see_as::SeeAsMessage;
use faultline_player::questions::comparison::list::RivalList;
use faultline_player::questions::comparison::{CompareMessage, OpenComparison};
use faultline_player::questions::sheet::panel::SheetMessage;
use faultline_player::questions::weak_spots::{ShownMap, SpotsMessage};
use faultline_player::questions::why::WhyMessage;
use rand::RngExt;
use rand_pcg::Pcg32;

use crate::class::lead::SlidePosition;
use crate::page::sections::code::CodeMessage;
use crate::page::sections::code::answer::Opened;
use crate::page::sections::learn::LearnMessage;
use crate::page::sections::learn::repair::RepairMessage;
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::lesson::classroom::ClassMessage;
use crate::page::sections::lesson::fix::FixMessage;
use crate::page::sections::lesson::review::ReviewMessage;
use crate::page::sections::lesson::your_turn::Grip;
use crate::page::sections::playground::PlaygroundMessage;
use crate::page::sections::playground::rush::RushMessage;
use crate::page::sections::teach::TeachMessage;
use crate::page::sections::teach::editor::EditorMessage;
use crate::page::sections::teach::homework::HomeworkMessage;
use crate::page::sections::teach::homework::task::HomeworkTask;
use crate::page::sections::teach::view::deck::SlideKind;
use crate::page::shell::saved::testing::nth_run;
use crate::page::shell::state::State;

/// Makes an array of messages of different owners.
macro_rules! any {
    ($($message:expr),* $(,)?) => { [$(AnyMessage::from($message)),*] };
}

/// The number of the shell's `Message` variants that the thorough test must send: all but `Effect` and `Table`.
/// A new variant needs an arm in [`message`].
pub(super) const KINDS: usize = 12;

/// Makes a message, or none if the chosen kind has no control on the screen.
pub(super) fn message(rng: &mut Pcg32, page: &State) -> Option<AnyMessage> {
    let (nth, is_player) = (rng.random_range(0..4), page.shows_player());
    let is_free = is_player && page.run().is_free();
    let is_review = is_player && page.run().review_task().is_some();
    Some(match rng.random_range(0..67) {
        0..=24 if is_player && page.run().is_at_fix() => fix(rng)?.into(),
        0..=24 if page.rush_shown().is_some() => rush(rng)?.into(),
        0..=24 if page.player().panel::<ShownMap>().is_some() => on_map(rng)?.into(),
        0..=24 if matches!(page.route(), Route::Repair(_)) => repair(rng)?.into(),
        0..=24 if page.slide_editor_shown().is_some() => slides(rng)?.into(),
        0..=39 if page.player().panel::<HeldFault>().is_some() => dragging(rng)?.into(),
        0..=1 if is_free => DragMessage::Take(FaultSource::Tray(nth), 0).into(),
        0..=24 if is_review => review(rng, page)?,
        0..=15 if page.run_screen().shows_slides(&page.cx) => {
            LessonMessage::Clicker { onward: nth > 0 }.into()
        }
        0..=29 => common(rng, page)?,
        30..=35 if is_player => key(rng, page)?,
        30..=38 => PageMessage::Go(Route::parse(&address(rng)?)?).into(),
        39 => PageMessage::Arrive(DisplayMode::Whole, address(rng)?).into(),
        40..=44 => teach(rng, page)?,
        45..=47 => learn(rng)?,
        48 => homework(rng, page)?.into(),
        49 => code(rng, page)?,
        50 if page.route() == Route::Home(page.cx.runs.iter().nth(nth)?.1.section) => {
            PlaygroundMessage::Resume(nth_run(page, nth)).into()
        }
        50 => PlaygroundMessage::Find("lock".into()).into(),
        51 => PlayerMessage::GoToStep(rng.random_range(0..30)).into(),
        52 => {
            PlayerMessage::Inspect(page.player().inspected(&page.cx).xor(Some(InspectTab::History)))
                .into()
        }
        53 => PreferencesMessage::ShowCode(Some(page.cx.preferences.shows_code() != Some(true)))
            .into(),
        54 => PreferencesMessage::ShowCode(None).into(),
        55 => PreferencesMessage::ToggleMore.into(),
        56 => {
            PlayerMessage::View(one(rng, &[None, Some(View::Both), Some(View::Timeline)])?).into()
        }
        57 => {
            PlayerMessage::Hold(one(rng, &[None, None, Some(Hold::Slow), Some(Hold::Stop)])?).into()
        }
        58 => PageMessage::Hidden(nth == 0).into(),
        59 if is_free => FreePlayMessage::Replay(interference::list(
            &page.run().look(),
            page.run().look().len() / 2,
        ))
        .into(),
        60 if is_free => PlayerMessage::Live.into(),
        61 if is_free && nth == 0 && page.run().look().setup().entry.descriptor().takes_logs() => {
            let given = Script::parse("run agree/raft\nlog replica-b 1 2\ndown replica-a").ok()?;
            FreePlayMessage::StartFromLogs(Box::new(given.setup.settings)).into()
        }
        62 if is_free && nth == 0 => FreePlayMessage::Stand(NodeId(2)).into(),
        61 if is_free => FreePlayMessage::Resize(3 + nth as u64).into(),
        62 if is_free => FreePlayMessage::ToggleStream.into(),
        63 if is_free => FreePlayMessage::DepositAt(NodeId(1)).into(),
        64 if nth == 2 => SeeAsMessage::Open(NodeId(1)).into(),
        64 if nth == 1 => WhyMessage::Toggle { law: String::new(), found: None }.into(),
        64 => PlayerMessage::KeyMoment { onward: nth > 0 }.into(),
        66 => SpotsMessage::Open.into(),
        65 if page.player().panel::<RivalList>().is_some() => CompareMessage::Choose(nth).into(),
        65 if page.player().panel::<OpenComparison>().is_some() => CompareMessage::Adopt.into(),
        65 => one(rng, &[CompareMessage::WithRunBefore, CompareMessage::OpenList])?.into(),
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

fn fault(rng: &mut Pcg32, run: &Timeline) -> Option<PlayerMessage> {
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
            return Some(PlayerMessage::Give(
                wall.cuts().map(|(from, to)| Instruction::Do(Action::Cut(from, to))).collect(),
                lasts,
            ));
        }
    };
    let instruction = Instruction::Do(action);
    let lasts = if instruction.inverse().is_some() { lasts } else { None };
    Some(PlayerMessage::Give(vec![instruction], lasts))
}

fn common(rng: &mut Pcg32, page: &State) -> Option<AnyMessage> {
    let (run, nth) = (page.run().look(), rng.random_range(0..4));
    let protocol = protocol_id(one(rng, &catalog::all().collect::<Vec<_>>())?);
    let knobs = run.setup().entry.knobs;
    Some(match rng.random_range(0..37) {
        0 => LessonMessage::Open(one(rng, &LESSONS)?.id).into(),
        1..=4 => LessonMessage::Turn { onward: nth > 0 }.into(),
        5 => LessonMessage::Predict(nth).into(),
        6 => FreePlayMessage::OpenProtocol(protocol).into(),
        7 if nth == 0 => {
            let all = Nameable::all(&[run.world().clone()]);
            let name = one(rng, &["", "pay-7f9c", "<b>{}`", "支付"])?;
            let thing = &all[rng.random_range(0..all.len())];
            FreePlayMessage::Rename(run.setup().names.with(&all, thing, name).ok()?).into()
        }
        7 => FreePlayMessage::Protocol(protocol).into(),
        8 => {
            let switch = one(rng, knobs.switches)?;
            FreePlayMessage::Set(switch.name, one(rng, switch.values)?.name.into()).into()
        }
        9 => FreePlayMessage::Set(one(rng, knobs.quantities)?.name, (nth + 1).to_string()).into(),
        10..=14 => fault(rng, &run)?.into(),
        15..=18 => PlayerMessage::Step.into(),
        19 => PlayerMessage::Back.into(),
        20 => PlayerMessage::Seek(rng.random_range(0..=run.len())).into(),
        21 | 22 => FreePlayMessage::Request(nth).into(),
        23 => FreePlayMessage::Approach(nth).into(),
        24 => FreePlayMessage::RemoveFault(nth).into(),
        25 => FreePlayMessage::FaultLasts(nth, one(rng, &[None, Some(Span::s(1))])?).into(),
        26 => one(rng, &[FreePlayMessage::Undo, FreePlayMessage::BeginAgain])?.into(),
        27 => FreePlayMessage::Risk(one(rng, &cures::avoided_mistakes(run.setup()))?).into(),
        28 => WhyMessage::Toggle { law: String::new(), found: Some(nth as u32) }.into(),
        29 => LearnMessage::Challenge(one(rng, &LESSONS).map(|it| it.id)).into(),
        30 => one(
            rng,
            &any![
                CodeMessage::Write(Editor::Script, Some(protocol.clone())),
                CodeMessage::Write(Editor::Python, Some(protocol)),
                PreferencesMessage::NextLang,
            ],
        )?,
        31..=33 => PageMessage::Follow(page.ways()[nth].to_string()).into(),
        34 => PageMessage::Follow(format!("learn/{}/fix", one(rng, &LESSONS[..8])?.id)).into(),
        35 => PageMessage::Escape.into(),
        _ => PageMessage::Follow(one(
            rng,
            &[String::new(), format!("play-{protocol}"), "lesson-the-herd-9".into()],
        )?)
        .into(),
    })
}

fn key(rng: &mut Pcg32, page: &State) -> Option<AnyMessage> {
    let form = SheetMessage::Ask(Command::Form(Goal::Prove), None);
    let lessons = if page.run_screen().shows_slides(&page.cx) {
        PageMessage::Dialog(Some(Dialog::Slides))
    } else {
        PageMessage::Go(Route::Home(Section::Learn))
    };
    let dialog =
        one(rng, &[PageMessage::Dialog(None), PageMessage::Edit(Editor::Script), lessons])?;
    let (on, vote) =
        (LessonMessage::Clicker { onward: true }, ClassMessage::Vote { choice: 0, count: 3 });
    one(
        rng,
        &any![
            PlayerMessage::Tick,
            PlayerMessage::TogglePlay,
            PageMessage::Present,
            ClassMessage::CountHands,
            form,
            dialog,
            on,
            vote,
        ],
    )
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

fn review(rng: &mut Pcg32, page: &State) -> Option<AnyMessage> {
    use ReviewMessage::{GoToMoment, Hint, Restart};
    let roles = Listings::of(page.run().look().setup()).roles;
    let line = LineId { role: 0, line: rng.random_range(0..roles.first()?.lines.len()) };
    one(rng, &any![PlayerMessage::MarkLine(line), Hint, Restart, GoToMoment])
}

fn teach(rng: &mut Pcg32, page: &State) -> Option<AnyMessage> {
    use ClassMessage::{Jump, Part, SetExercise, ShiftCountdown, Vary};
    use TeachMessage::{AddSlide, Present, Resume, Write};
    let nth = rng.random_range(0..3);
    if page.run_screen().shows_slides(&page.cx) {
        let slide =
            one(rng, &[SlidePosition::Title, SlidePosition::Lesson, SlidePosition::After(nth)])?;
        let exercise = SetExercise(one(rng, &ExerciseKind::ALL)?);
        return one(
            rng,
            &any![Jump((nth, slide)), Part(nth + 1), exercise, Vary(None), ShiftCountdown(true)],
        );
    }
    let extra = one(rng, &[Extra::Welcome, Extra::Discussions, Extra::Break(1), Extra::Closing])?;
    let plan = one(rng, &BUILT_IN)?.plan().toggle_extra(extra);
    let at_home = any![
        Resume,
        Write("title Ours\nrun lock/none\nsay One.\nask charges\n".into()),
        TeachMessage::Edit(plan.lessons[0]),
        AddSlide("Lunch".into(), "At noon.".into())
    ];
    if nth == 0 { one(rng, &at_home) } else { Some(Present(plan).into()) }
}

fn slides(rng: &mut Pcg32) -> Option<EditorMessage> {
    use Edit::{AddQuestion, AddSlide, AddText, RemoveSlide, Step, Type};
    use EditorMessage::{Keep, Present, Redo, Select, ToggleScript, TypeScript, Undo};
    let (part, step) = (rng.random_range(0..3), Step(rng.random_range(0..9)));
    let typed = Type(Field::Sentence, "Ours.".into());
    let edit = one(
        rng,
        &[AddQuestion, AddSlide, AddText, RemoveSlide, step, typed, Edit::Show(Show::Why)],
    )?;
    let (select, script) = (Select((part + 1, SlideKind::Question)), TypeScript("say".into()));
    let other = one(rng, &[Keep, Present, Redo, Undo, ToggleScript, select, script])?;
    one(rng, &[EditorMessage::Edit(part, edit), other])
}

fn learn(rng: &mut Pcg32) -> Option<AnyMessage> {
    use LearnMessage::{Find, LeaveCourse, RestartCourse};
    use LessonMessage::{DragLease, TakeClosing};
    let grip = LessonMessage::Grip(one(rng, &[Grip::Down, Grip::Up, Grip::Press])?);
    let (find, drag) = (Find("lease".into()), DragLease(Span::s(1)));
    one(
        rng,
        &any![grip, find, drag, LessonMessage::Hint(true), LeaveCourse, RestartCourse, TakeClosing],
    )
}

fn homework(rng: &mut Pcg32, page: &State) -> Option<HomeworkMessage> {
    use HomeworkMessage::{Collect, ForgetMarks, Judge, Name, Set};
    let tasks = ["review-locks/break", "repair/undo"].into_iter().filter_map(HomeworkTask::with_id);
    let set = Set(tasks.collect(), !page.shows_player());
    let hand_in = include_str!("../../../../../tests/data/released/9e5a4c9/hand-in-student-1.txt");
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

fn code(rng: &mut Pcg32, page: &State) -> Option<AnyMessage> {
    const SCRIPT: &str = "run lock/none\nat 0s submit order 42\nplay until quiet\n";
    if page.route() != Route::Home(Section::Code(Editor::Script)) {
        return one(rng, &any![PageMessage::EditTwin, CodeMessage::LeaveExercise]);
    }
    let opened = Opened::new(Editor::Script, page.cx.preferences.lang(), SCRIPT, &[]).ok()?;
    one(rng, &any![CodeMessage::Example(Editor::Script, SCRIPT), CodeMessage::Ask(opened)])
}

fn dragging(rng: &mut Pcg32) -> Option<DragMessage> {
    use DragMessage::{Drop, Nudge, Scroll, Work};
    let later = rng.random_bool(0.7);
    one(rng, &[Nudge { later }, Nudge { later }, Scroll { later }, Work, Drop])
}
