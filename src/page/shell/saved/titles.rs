//! The titles of courses, which are stored apart from their links.

use faultline_lessons::plan::Plan;
use serde::{Deserialize, Serialize};

use crate::page::state::State;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Titles {
    /// The title of the trainer's own course.
    planned: String,
    /// The links and titles of the courses that are followed or presented.
    known: Vec<(String, String)>,
}

impl Titles {
    pub(super) fn of(state: &State) -> Titles {
        let courses = [&state.plan, &state.teach.presented]
            .into_iter()
            .filter(|plan| !plan.lessons.is_empty());
        let mut known: Vec<_> = courses.map(|plan| (plan.link(), plan.title.clone())).collect();
        known.dedup();
        Titles { planned: state.teach.planned.title.clone(), known }
    }

    pub(super) fn is_empty(&self) -> bool {
        *self == Titles::default()
    }

    /// Gives the restored courses their titles.
    pub(super) fn apply(&self, state: &mut State) {
        let title = |plan: &Plan| self.known.iter().rfind(|(link, _)| *link == plan.link());
        state.teach.planned.title.clone_from(&self.planned);
        for plan in [&mut state.plan, &mut state.teach.presented] {
            plan.title = title(plan).map(|(_, title)| title.clone()).unwrap_or_default();
        }
    }
}
