//! Decides which of a trainer's browsers leads the class.
//!
//! Only the leading browser sends screens. Any other one shows the same slide, and takes the lead when its user turns
//! a slide or changes a vote. The server ignores a browser that has lost the lead.

use faultline_lab::json;
use faultline_lessons::GoalRecord;
use faultline_lessons::exercise::Exercise;
use faultline_lessons::plan::Plan;
use faultline_player::base::choices::Dialog;
use faultline_player::base::message::PageMessage;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;

use super::classroom::Class;
use super::{LessonMessage, RunScreen};
use crate::class::lead::{Lead, Position};
use crate::class::screen::{ClassReport, Shown};
use crate::page::sections::SectionCx;
use crate::page::sections::teach::TeachMessage;

/// The state of a browser while another one leads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Following {
    /// The leading browser's slide.
    position: Position,
    /// The whole link of its course.
    course: String,
    /// The slide at which this browser has arrived by following, or `None` if it has yet to go there.
    arrived: Option<Position>,
}

impl RunScreen {
    /// Handles the server's [`ClassReport`]. An empty or unreadable report means that the server has begun another
    /// class.
    pub(crate) fn receive_class_report(
        &mut self,
        cx: &mut SectionCx,
        report: &str,
        is_shown: bool,
    ) {
        let ClassReport { server, shown, counted, rows, standing, students, take_home, .. } =
            json::read(report).unwrap_or_default();
        if cx.classroom.class.is_none()
            && (self.run(cx).is_at_prologue() || is_shown && self.is_at_opening(cx))
        {
            cx.open_dialog(Dialog::Class);
        }
        let class = cx
            .classroom
            .class
            .get_or_insert_with(|| Class { closed: shown.closed, ..Class::default() });
        class.phones = counted.phones;
        class.students = students;
        class.answered = counted.is_answered.then(|| shown.question.clone());
        let (is_first, follows) = (class.term == 0, class.following.is_some());
        let is_outranked = shown.rank() > Some((cx.classroom.exercises.round, class.term));
        if let Some(lead) = &shown.lead {
            // Outside a presentation no screen is sent, so the server may not have heard of this browser's new class.
            if server == cx.classroom.cohort.server && shown.round < cx.classroom.exercises.round {
                if is_first {
                    cx.take_lead();
                }
            } else if is_first || follows || is_outranked {
                self.join(cx, lead, &shown, is_shown);
            }
        } else if !server.is_empty() && server != cx.classroom.cohort.server {
            self.meet_server(cx, server, is_shown);
        } else if is_first {
            cx.take_lead();
        }
        cx.classroom.take_home = take_home;
        cx.classroom.exercises.standing = standing;
        if shown.round == cx.classroom.exercises.round {
            rows.into_iter().for_each(|row| cx.note_tally(row));
        }
    }

    /// Begins the first class of a server, and shows the invitation.
    fn meet_server(&mut self, cx: &mut SectionCx, server: String, is_shown: bool) {
        // Restart only a finished course: the server may have lost its class partway through.
        let lesson = self.run(cx).lesson_state().map(|lesson_state| lesson_state.lesson().id);
        if self.run(cx).is_at_end() && lesson == cx.course().lessons.last().copied() {
            let first = cx.course().lessons[0];
            cx.queue(LessonMessage::Open(first));
        } else if !is_shown {
            cx.go(&Route::Home(Section::Teach));
        }
        cx.classroom.cohort.server = server;
        cx.begin_class();
        cx.queue(PageMessage::Dialog(Some(Dialog::Class)));
    }

    /// Enters the class of the leading browser. [`RunScreen::follow_lead`] then goes to its slide.
    fn join(
        &mut self,
        cx: &mut SectionCx,
        Lead { term, cohort, position }: &Lead,
        shown: &Shown,
        is_shown: bool,
    ) {
        cx.enter_class(cohort.clone(), shown.round);
        let is_there =
            self.position(cx).as_ref() == Some(position) && (is_shown || !cx.is_presenting());
        let Some(class) = &mut cx.classroom.class else { return };
        class.term = *term;
        class.closed = shown.closed;
        if class.following.as_ref().is_none_or(|following| following.position != *position) {
            class.following = Some(Following {
                position: position.clone(),
                course: shown.course.clone(),
                arrived: is_there.then(|| position.clone()),
            });
        }
    }

    /// Goes to the leading browser's slide, or takes the lead if the user has turned to another one. Outside a
    /// presentation, the user may look around freely.
    pub(crate) fn follow_lead(&mut self, cx: &mut SectionCx, is_shown: bool) {
        let Some(Class { following: Some(following), .. }) = &cx.classroom.class else { return };
        if !cx.is_presenting() {
            return;
        }
        if following.arrived.is_none() {
            self.leave_exercise(cx);
            cx.queue(TeachMessage::FollowLead);
        } else if is_shown && self.shows_slides(cx) && following.arrived != self.position(cx) {
            cx.take_lead();
        }
    }

    /// Goes to the leading browser's slide, in Teach.
    pub(crate) fn go_to_lead(&mut self, cx: &mut SectionCx) {
        let Some(Class { following: Some(Following { position, course, .. }), .. }) =
            cx.classroom.class.clone()
        else {
            return;
        };
        self.go_to_position(cx, &position, &course);
        // A browser that has no lesson to show must not try again.
        let arrived = self.position(cx).or(Some(position.clone()));
        if let Some(class) = &mut cx.classroom.class {
            class.following = Some(Following { position, course, arrived });
        }
    }

    fn go_to_position(&mut self, cx: &mut SectionCx, position: &Position, course: &str) {
        let Position { lesson, part, stage, slide, fix, goal, exercise, .. } = position.clone();
        if cx.classroom.presented.link() != position.course {
            cx.classroom.presented = Plan::default();
            if let Some(plan) = cx.read_course(course).and_then(|(plan, _)| plan) {
                self.begin_course(cx, plan);
            }
        }
        // There is none for an own lesson outside the course.
        let Some(lesson) = faultline_lessons::find(&lesson) else { return };
        // A win at the goal would make the next press skip parts. Only its explanation needs it.
        if self.player.shows_own_run(cx) && !part.ends_with("/why") {
            self.player
                .run_mut(cx)
                .teach(|lesson_state| lesson_state.goal_record = GoalRecord::default());
        }
        self.open_screen(cx, lesson, &part);
        self.slide_position = slide;
        self.enter(cx, stage);
        if let Some(fix) = fix {
            self.show_fix_slide(cx, fix, false);
        }
        self.follow_class_goal(cx);
        if let Some(goal) = goal {
            self.show_goal_slide(cx, goal, false);
        }
        cx.classroom.exercises.unplanned = exercise.as_deref().and_then(Exercise::with_id);
    }

    fn position(&self, cx: &SectionCx) -> Option<Position> {
        let lesson_state = self.addressed_run(cx).lesson_state()?;
        Some(Position {
            course: cx.course().link(),
            lesson: lesson_state.lesson().id.into(),
            part: lesson_state.part_name(),
            stage: self.question,
            slide: self.slide_position,
            fix: self.shared_fix_slide(cx),
            goal: self.goal_slide(cx),
            exercise: cx.classroom.exercises.unplanned.map(Exercise::id),
        })
    }

    /// Returns this browser's lead, or `None` while it follows another one.
    pub(super) fn own_lead(&self, cx: &SectionCx) -> Option<Lead> {
        let term = match &cx.classroom.class {
            Some(Class { following: Some(_), .. }) => return None,
            Some(class) => class.term,
            None => 0,
        };
        Some(Lead { term, cohort: cx.voting_cohort(), position: self.position(cx)? })
    }
}

impl SectionCx {
    /// Makes this browser lead the class, if there is one.
    pub(crate) fn take_lead(&mut self) {
        if let Some(class) = &mut self.classroom.class {
            // The clock keeps two browsers from choosing the same term.
            class.term = class.term.saturating_add(1).max(self.page.now());
            class.following = None;
        }
    }

    /// Has a browser that follows go to the leading one's slide, wherever it was itself.
    pub(crate) fn catch_up_with_lead(&mut self) {
        if let Some(Class { following: Some(following), .. }) = &mut self.classroom.class {
            following.arrived = None;
        }
    }

    /// Closes the class to new phones, or opens it again.
    pub(crate) fn close_class(&mut self, closed: bool) {
        self.take_lead();
        if let Some(class) = &mut self.classroom.class {
            class.closed = closed;
        }
    }
}
