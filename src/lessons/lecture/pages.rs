//! The stops of a lecture, and the answers that its runs give there.

use crate::engine::script::{Halt, Lined, Vocabulary};
use crate::engine::{MoveError, PlayError, Script};
use crate::lessons::Side;
use crate::lessons::questions::Answer;
use crate::lessons::rehearsal::{Pair, Rehearsal};

/// Where the lecture stops.
pub(in crate::lessons) struct Page {
    pub(crate) side: Side,
    pub(crate) step: usize,
    /// `None`: the end, which answers the last question.
    pub(super) part: Option<usize>,
    /// For the question that is asked here, which the next page answers.
    pub(crate) answer: Option<Answer>,
    /// The step that the question is about, in the run of the next page.
    pub(crate) judged: usize,
    pub(crate) predicted: Option<usize>,
    /// How many of a class are for each choice, by hand and by phone; empty if nobody counted.
    pub(crate) votes: [Vec<u32>; 2],
}

/// Makes a page for each part, and one for the end if a question is about that.
pub(super) fn pages(script: &Script, rehearsals: &mut Pair<Rehearsal>) -> Result<Vec<Page>, Halt> {
    let parts = &script.task.parts;
    let page = |part: Option<usize>, side, step| Page {
        side,
        step,
        part,
        answer: None,
        judged: 0,
        predicted: None,
        votes: Default::default(),
    };
    let mut pages: Vec<Page> = Vec::new();
    for (at, part) in parts.iter().enumerate() {
        let side = if part.cured { Side::Cure } else { Side::Mistake };
        pages.push(page(Some(at), side, rehearsals.get(side).stop(part.after)));
    }
    let last = pages.last().map_or(Side::Mistake, |page| page.side);
    if parts.last().is_none_or(|part| part.question.is_some()) {
        pages.push(page(None, last, rehearsals.get(last).timeline().len()));
    }
    for (at, part) in parts.iter().enumerate() {
        let Some(question) = &part.question else { continue };
        let Page { side, step, .. } = pages[at + 1];
        // The other run may be of another protocol, whose nodes have other numbers.
        let names = rehearsals.get(pages[at].side).timeline().world().names();
        let judged = match &question.moment {
            None => step,
            Some(Lined { line, what }) => {
                rehearsals.get(side).step_at(*what, &names).ok_or_else(|| Halt {
                    number: part.after,
                    line: *line,
                    text: Vocabulary::of(rehearsals.get(pages[at].side).timeline().setup())
                        .judged(*what),
                    why: MoveError::Play(PlayError::StandsStill),
                    instead: Vec::new(),
                })?
            }
        };
        let answer = |about| {
            let mut answer = Answer::of(about, rehearsals.get_mut(side), judged);
            // What the other run would say is the likeliest wrong answer.
            let other = if side == Side::Cure { Side::Mistake } else { Side::Cure };
            if rehearsals.cure.is_some() {
                let other = rehearsals.get_mut(other);
                let there = question.moment.as_ref().and_then(|it| other.step_at(it.what, &names));
                let there = there.unwrap_or(other.timeline().len());
                answer.offer(Answer::of(about, other, there));
            }
            answer
        };
        (pages[at].judged, pages[at].answer) = (judged, question.about.map(answer));
    }
    Ok(pages)
}
