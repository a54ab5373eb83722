//! The titles and minutes of courses, which are stored apart from their links.

use faultline_lessons::plan::Plan;
use serde::{Deserialize, Serialize};

use crate::page::sections::SectionCx;
use crate::page::sections::teach::course::paced;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Titles {
    /// The title of the trainer's own course.
    planned: String,
    /// The links and titles of the courses that are followed or presented.
    known: Vec<(String, String)>,
    /// The links and minutes of the followed course, and then of the presented one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    minutes: Vec<(String, usize)>,
}

impl Titles {
    pub(super) fn of(cx: &SectionCx) -> Titles {
        let courses = [&cx.progress.followed, &cx.classroom.presented]
            .into_iter()
            .filter(|plan| !plan.lessons.is_empty());
        let minutes = courses.clone().map(|plan| (plan.link(), plan.minutes)).collect();
        let mut known: Vec<_> = courses.map(|plan| (plan.link(), plan.title.clone())).collect();
        known.dedup();
        Titles { planned: cx.progress.planned.title.clone(), known, minutes }
    }

    pub(super) fn is_empty(&self) -> bool {
        *self == Titles::default()
    }

    /// Gives the restored courses their titles and minutes.
    pub(super) fn apply(&self, cx: &mut SectionCx) {
        let title = |plan: &Plan| self.known.iter().rfind(|(link, _)| *link == plan.link());
        cx.progress.planned.title.clone_from(&self.planned);
        let timed = [self.minutes.first(), self.minutes.last()];
        let mut courses = [cx.progress.followed.clone(), cx.classroom.presented.clone()];
        for (plan, timed) in courses.iter_mut().zip(timed) {
            *plan = match timed.filter(|(link, _)| *link == plan.link()) {
                Some((_, minutes)) => paced(plan.clone(), *minutes),
                None => cx.progress.timed(plan.clone()),
            };
            plan.title = title(plan).map(|(_, title)| title.clone()).unwrap_or_default();
        }
        [cx.progress.followed, cx.classroom.presented] = courses;
    }
}
