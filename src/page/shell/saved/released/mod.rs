//! The migrations of sessions: from version 2, and from what version 3 held before parts had names and recipes were lessons.

pub mod fields;
pub(super) mod version2;

use std::sync::Arc;

use faultline_lessons::{Bookmark, LessonState, Side, released};
use faultline_player::player::inspect::InspectTab;
use faultline_player::player::preferences::saved::SavedPreferences;
use serde::Deserialize;

use super::format::{Record, SavedRecipe, Session};
use super::run::SavedLesson;

/// A saved lesson of any release: it has a bookmark, or the numbers of [`released::bookmark`].
#[derive(Deserialize)]
pub(crate) struct AnyLesson {
    id: String,
    bookmark: Option<Bookmark>,
    #[serde(default)]
    part: usize,
    #[serde(default)]
    predictions: Vec<Option<usize>>,
    #[serde(default)]
    revised: Vec<(usize, usize, usize)>,
}

impl From<AnyLesson> for SavedLesson {
    fn from(AnyLesson { id, bookmark, part, predictions, revised }: AnyLesson) -> SavedLesson {
        let bookmark =
            bookmark.unwrap_or_else(|| released::bookmark(&id, part, &predictions, &revised));
        SavedLesson { id, bookmark }
    }
}

/// Opens Inspect at the last of the panels that were open side by side.
pub(super) fn with_inspect_tab(saved: &SavedPreferences) -> SavedPreferences {
    let last = saved.tabs.iter().rev().find_map(|name| match name.as_str() {
        "steps" => Some(InspectTab::Steps),
        "laws" => Some(InspectTab::Laws),
        "node" => Some(InspectTab::Machines),
        _ => None,
    });
    SavedPreferences {
        inspect_tab: saved.inspect_tab.or(last),
        shows_tools: saved.shows_tools.or(Some(!saved.tabs.is_empty())),
        ..saved.clone()
    }
}

impl Record {
    /// Replaces question numbers in stored votes with the questions' names.
    pub(super) fn with_named_votes(mut self) -> Record {
        if let Record::Results(results) = &mut self {
            for tally in results {
                if let Some(named) = released::question_id(&tally.question) {
                    tally.question = named;
                }
            }
        }
        self
    }
}

impl Session {
    /// Joins the two runs of an open recipe into one lesson. Both keep their branches and position.
    pub(super) fn join_recipe(&mut self) -> Option<()> {
        let workspace = self.workspace()?;
        let SavedRecipe { id, published, cured } = workspace.recipe.clone()?;
        let (side, current, other) = if workspace.shown == cured {
            (Side::Cure, cured, published)
        } else {
            (Side::Mistake, published, cured)
        };
        let lesson_state = LessonState::new(Arc::clone(faultline_lessons::find(&id)?)).ok()?;
        let run = self.records.iter_mut().find_map(|record| match record {
            Record::Run(at, run) if *at == current && current != other => Some(run),
            _ => None,
        })?;
        let part =
            lesson_state.lesson().part_name(lesson_state.page_at(side, run.timeline.position)?);
        run.lesson = Some(SavedLesson { id, bookmark: Bookmark { part, ..Bookmark::default() } });
        for record in &mut self.records {
            if let Record::Run(at, run) = record
                && *at == other
            {
                *record = Record::OtherSide(current, run.timeline.clone());
            }
        }
        Some(())
    }
}
