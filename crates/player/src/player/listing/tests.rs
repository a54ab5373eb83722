use faultline_arenas::simulation::Health;
use faultline_engine::words::Lang;
use faultline_engine::{Script, Timeline};
use faultline_lessons::LessonState;
use faultline_lessons::listings::LineId;
use faultline_pictures::explanation::Explanation;

use super::rows::{Change, ListingTracker, Row};
use super::why_marks::WhyMarks;
use crate::player::run::Run;

struct LessonWithCode {
    run: Run,
    follower: ListingTracker,
}

impl LessonWithCode {
    fn of(lesson: &str) -> LessonWithCode {
        let run = Run::of_lesson(
            LessonState::new(faultline_lessons::find(lesson).unwrap().clone()).unwrap(),
        );
        LessonWithCode { follower: ListingTracker::new(&run), run }
    }

    fn turn_to(&mut self, part: usize) {
        self.run.teach(|lesson_state| {
            lesson_state.turn_to(part);
            lesson_state.arrive();
        });
    }

    fn line(&self, code: &str) -> LineId {
        let lines = &self.follower.tracker.listings().roles[0].lines;
        LineId {
            role: 0,
            line: lines.iter().position(|line| line.code.contains(code)).expect(code),
        }
    }

    fn rows_of_why(&mut self, is_in_lesson: bool) -> Vec<Row> {
        let run = self.run.look().clone();
        let why = Explanation::of_run(&run, run.headline_law().map(|(law, _)| law), Lang::En);
        self.follower.rows(&self.run, &WhyMarks::of(&why, &run, is_in_lesson)).of_roles.remove(0)
    }

    fn row(&mut self, code: &str) -> Row {
        let rows = self.follower.rows(&self.run, &WhyMarks::default());
        rows.of_roles[0][self.line(code).line].clone()
    }
}

#[test]
fn a_paused_worker_keeps_its_line_and_its_lock_becomes_untrue() {
    let mut reader = LessonWithCode::of("the-lock-that-expired");
    reader.turn_to(3);
    let badges = reader.row("is_paid").badges;
    assert_eq!((&badges[0].name, badges[0].health), (&"worker-a".into(), Health::Paused));
    assert!(reader.row("redis.set").readings[0].1.is_stale);

    reader.run.change(|run| run.seek(run.position() - 1));
    assert!(!reader.row("redis.set").readings[0].1.is_stale, "the key has not expired yet");
}

#[test]
fn the_charge_is_blamed_at_the_damage_and_changed_by_the_cure() {
    let mut reader = LessonWithCode::of("the-lock-that-expired");
    reader.turn_to(5);
    assert!(!reader.row("charge").is_to_blame);
    reader.turn_to(6);
    assert!(reader.row("charge").is_to_blame && reader.row("charge").change.is_none());
    reader.turn_to(9);
    assert!(!reader.row("charge").is_to_blame && reader.row("charge").change == Some(Change::Cure));
    assert_eq!(reader.row("prepare").change, None);
}

#[test]
fn a_removed_cure_is_marked_as_a_mistake_and_no_mark_enters_a_lesson() {
    let mut reader = LessonWithCode::of("the-lock-that-expired");
    let (lesson, unfenced) = (reader.run.clone(), reader.run.look().setup().clone());
    let mut fenced = unfenced.clone();
    fenced.settings.set("fencing", "on").unwrap();
    for (setup, change) in [(fenced, Change::Cure), (unfenced, Change::Mistake)] {
        reader.run = Run::new(Timeline::new(setup, Vec::new()));
        assert_eq!(reader.row("charge").change, Some(change));
    }
    reader.run = lesson;
    assert_eq!(reader.row("charge").change, None);
}

#[test]
fn a_cure_opens_and_closes_with_its_changed_line_in_sight() {
    let id = "did-the-charge-go-through";
    let mut reader = LessonWithCode::of(id);
    let last = reader.run.lesson_state().unwrap().count();
    for part in [faultline_lessons::find(id).unwrap().part_named("cure").unwrap(), last] {
        reader.turn_to(part);
        let rows = reader.follower.rows(&reader.run, &WhyMarks::default());
        assert_eq!(rows.wanted[0], reader.line("key = order.id"));
    }
}

#[test]
fn a_line_leads_to_each_step_that_runs_it_and_then_to_the_first_again() {
    let mut reader = LessonWithCode::of("the-lock-that-expired");
    reader.turn_to(1);
    let charge = reader.line("charge");
    let steps = [(); 3].map(|()| {
        let step = reader.follower.next_step_of(charge, &reader.run.look()).unwrap();
        reader.run.change(|run| crate::player::run::go_to(run, step));
        step
    });
    assert_eq!(steps, [17, 26, 17]);
}

#[test]
fn why_marks_the_guilty_line_and_numbers_the_lines_as_its_figure_does() {
    let mut reader = LessonWithCode::of("the-lock-that-expired");
    reader.turn_to(6);
    let rows = reader.rows_of_why(false);
    let numbers =
        |code| Vec::from_iter(rows[reader.line(code).line].numbers.iter().map(|disc| disc.number));
    assert_eq!((numbers("is_paid"), numbers("charge")), (vec![2], vec![4, 5]));
    assert_eq!(rows.iter().position(|row| row.is_to_blame), Some(reader.line("charge").line));
}

#[test]
fn a_missing_line_is_marked_in_its_place_but_a_lesson_does_not_say_what_it_does() {
    let script = faultline_lessons::scripts::find("the-clock-that-was-forgotten").unwrap();
    let run = Run::new(Script::parse(script.text).unwrap().play().timeline);
    let mut reader = LessonWithCode { follower: ListingTracker::new(&run), run };
    for (is_in_lesson, note) in
        [(false, "missing: write the clock to disk"), (true, "something is missing here")]
    {
        let row = &reader.rows_of_why(is_in_lesson)[reader.line("clock.tick()").line];
        assert_eq!((row.is_to_blame, row.missing.unwrap().note(Lang::En)), (false, note.into()));
    }
}
