//! The stops of an open lesson, and the answers that its runs give there.

use faultline_engine::script::{Halt, Lined, Vocabulary};
use faultline_engine::{MoveError, PlayError, Script};

use crate::questions::Answer;
use crate::rehearsal::Rehearsal;

/// One stop of a lesson: a step of a run, with its part and question.
pub(crate) struct Page {
    /// The number of the page's run, from 0.
    pub(crate) run: usize,
    pub(crate) step: usize,
    /// The part's index. `None` for the extra page at the end, which answers the last question.
    pub(super) part: Option<usize>,
    /// The computed answer to this page's question. The next page reveals it.
    pub(crate) answer: Option<Answer>,
    /// The run that the question is about: this page's, or the cured one if that comes next.
    pub(crate) judged_run: usize,
    /// The step of `judged_run` that the question is about.
    pub(crate) judged: usize,
    pub(crate) predicted: Option<usize>,
    /// A class's votes for each choice, by hand and by phone. Empty if no votes were recorded.
    pub(crate) votes: Vec<u32>,
}

/// Makes a page for each part, and an extra page at the end if the last part asks a question.
pub(super) fn pages(
    script: &Script,
    later: &[Script],
    rehearsals: &mut [Rehearsal],
    is_own: bool,
) -> Result<Vec<Page>, Halt> {
    let parts = &script.task.parts;
    let page = |part: Option<usize>, run, step| Page {
        run,
        step,
        part,
        answer: None,
        judged_run: run,
        judged: 0,
        predicted: None,
        votes: Default::default(),
    };
    let mut pages: Vec<Page> = Vec::new();
    let mut of_sequels = (1..)
        .zip(later)
        .flat_map(|(run, sequel)| std::iter::repeat_n(run, sequel.task.parts.len()));
    for (at, part) in parts.iter().enumerate() {
        let run = if part.cured { of_sequels.next().unwrap_or(1).min(later.len()) } else { 0 };
        pages.push(page(Some(at), run, rehearsals[run].stop(part.after)));
    }
    let last = pages.last().map_or(0, |page| page.run);
    if parts.last().is_none_or(|part| part.question.is_some()) {
        pages.push(page(None, last, rehearsals[last].timeline().len()));
    }
    for (at, part) in parts.iter().enumerate() {
        let Some(question) = &part.question else { continue };
        let (narrated, next, has_cure) =
            (pages[at].run, &pages[at + 1], script.task.cure.is_some());
        let run = if has_cure { next.run } else { narrated };
        let step = if run == next.run { next.step } else { rehearsals[run].timeline().len() };
        // The other run may be of another protocol, whose nodes have other numbers.
        let names = rehearsals[narrated].timeline().world().names();
        let judged = match &question.moment {
            None => step,
            Some(Lined { line, what }) => {
                rehearsals[run].step_at(*what, &names).ok_or_else(|| Halt {
                    number: part.after,
                    line: *line,
                    text: Vocabulary::of(rehearsals[narrated].timeline().setup()).judged(*what),
                    why: MoveError::Play(PlayError::StandsStill),
                    instead: Vec::new(),
                })?
            }
        };
        let answer = |about| {
            let mut answer = Answer::of(about, &mut rehearsals[run], judged);
            // The other run's answer is the likeliest wrong answer.
            if has_cure {
                let other = &mut rehearsals[1 - run];
                let there = question.moment.as_ref().and_then(|it| other.step_at(it.what, &names));
                let there = there.unwrap_or(other.timeline().len());
                let other = Answer::of(about, other, there);
                let rival = &other.choices[other.truth];
                answer.offer(rival.clone());
                // A user's own lesson keeps its choices, as its stored answers may be positions.
                if !is_own {
                    answer.shift_towards(rival);
                }
            }
            answer
        };
        pages[at].judged_run = run;
        pages[at].judged = judged;
        pages[at].answer = question.about.map(answer);
    }
    Ok(pages)
}
