//! The films of the first screen: a lesson's cover plays to its damage, with a few words for each beat.

use faultline_engine::words::{Lang, Text};

use super::Player;
use super::cx::PageCx;
use crate::base::route::FIRST_LESSON;

pub struct Film {
    pub lesson: &'static str,
    /// The text of the film's button.
    pub label: Text,
    /// The lesson that explains the film's protocol, if the film's own lesson builds on it.
    pub introduction: Option<&'static str>,
    beats: &'static [Beat],
}

pub struct Beat {
    /// The step after which the beat begins. A beat lasts until the next beat, and the last beat until the damage.
    from: usize,
    /// The beat's duration. Showing a lease expire can take additional time.
    ms: u16,
    pub words: Text,
}

const fn beat(from: usize, ms: u16, en: &'static str, zh: &'static str) -> Beat {
    Beat { from, ms, words: Text::new(en, zh) }
}

pub static FILMS: [Film; 3] = [
    Film {
        lesson: FIRST_LESSON,
        label: Text::new("Lock expiry", "锁过期"),
        introduction: None,
        beats: &[
            beat(0, 2_200, "One order, two workers, one lock.", "一笔订单，两个 worker，一把锁。"),
            beat(4, 1_500, "worker-a has the lock.", "worker-a 拿到了锁。"),
            beat(5, 1_500, "Then it freezes.", "随即它卡住了。"),
            beat(6, 1_300, "Its lease drains away.", "租约一点点耗尽。"),
            beat(11, 1_500, "The lock goes to worker-b.", "锁到了 worker-b 手里。"),
            beat(14, 2_200, "Now both think they hold it.", "现在两个都以为锁在自己手里。"),
            beat(18, 1_800, "worker-b charges Alice.", "worker-b 向 Alice 扣款。"),
            beat(23, 2_600, "worker-a wakes, and charges again.", "worker-a 醒来，又扣了一次。"),
        ],
    },
    Film {
        lesson: "double-spend",
        label: Text::new("Double spend", "双花"),
        introduction: None,
        beats: &[
            beat(0, 2_200, "100.00, and two payments at once.", "余额 100.00，两笔付款同时到。"),
            beat(2, 2_400, "app-a checks: enough for 80.00.", "app-a 一查：够付 80.00。"),
            beat(5, 2_400, "app-b checks: enough for 70.00.", "app-b 一查：够付 70.00。"),
            beat(8, 3_800, "app-a subtracts, and commits.", "app-a 扣款并提交。"),
            beat(18, 3_400, "app-b subtracts, too.", "app-b 也照样扣款。"),
        ],
    },
    Film {
        lesson: "in-doubt-for-ever",
        label: Text::new("Two-phase commit", "两阶段提交"),
        introduction: Some("how-two-phase-commit-works"),
        beats: &[
            beat(0, 2_200, "One transfer, two banks.", "一笔转账，两家银行。"),
            beat(2, 3_300, "Both must commit, or neither.", "要么都提交，要么都不提交。"),
            beat(5, 2_400, "One machine crashes.", "一台机器崩溃了。"),
            beat(8, 3_000, "Commit or abort? Neither knows.", "提交还是回滚？谁也不知道。"),
            beat(14, 3_600, "They wait, with the accounts locked.", "只能一直等，账户也一直锁着。"),
        ],
    },
];

impl Film {
    pub fn of(lesson: &str) -> Option<&'static Film> {
        FILMS.iter().find(|film| film.lesson == lesson)
    }

    /// Lists the film's captions, each with the step after which it appears.
    pub(crate) fn captions(&self, lang: Lang) -> impl Iterator<Item = (usize, String)> {
        self.beats.iter().map(move |beat| (beat.from, beat.words.say(lang).into()))
    }
}

impl Player {
    /// Returns the film of the lesson cover that is shown. A presentation has no film, because the trainer narrates.
    pub fn film(&self, cx: &PageCx) -> Option<&'static Film> {
        if cx.is_presenting() {
            return None;
        }
        Film::of(self.run(cx).lesson_state().filter(|it| it.number() == 0)?.lesson().id)
    }

    /// Returns the film's current beat, its number of steps and its duration in milliseconds.
    pub fn beat(&self, cx: &PageCx) -> Option<(&'static Beat, usize, f64)> {
        let (beats, lesson_state) = (self.film(cx)?.beats, self.run(cx).lesson_state()?);
        let next = beats.partition_point(|beat| beat.from <= lesson_state.position());
        let (beat, end) =
            (&beats[next - 1], beats.get(next).map_or(lesson_state.target(), |it| it.from));
        let is_on =
            self.stops_at_beat() && lesson_state.is_on_its_way() && lesson_state.position() < end;
        is_on.then(|| (beat, end - beat.from, beat.ms.into()))
    }

    /// Returns whether a film has reached the damage at which it stops.
    pub fn has_film_ended(&self, cx: &PageCx) -> bool {
        self.film(cx).is_some() && !self.run(cx).is_short_of_its_beat()
    }

    /// Plays the run from its start. In a lesson, playback stops at the current part.
    pub fn play_film(&mut self, cx: &mut PageCx) {
        self.change(cx, |run| run.seek(0));
        let is_lesson = self.run(cx).lesson_state().is_some();
        self.set_playing(true);
        self.stop_at_beat(is_lesson);
    }
}
