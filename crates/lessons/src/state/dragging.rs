//! `try[lease]`: the learner drags the lease, and the part's run is played again with each length.

use faultline_arenas::settings::Value;
use faultline_engine::Timeline;
use faultline_engine::script::TryKind;
use faultline_kernel::Span;

use super::LessonState;

/// The slider of a lease.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LeaseSlider {
    pub lease: Span,
    /// The slider's maximum: twice the lesson's own lease.
    pub most: Span,
    /// Whether the run breaks a law. `None`: the slider has not been moved.
    pub breaks: Option<bool>,
}

impl LessonState {
    /// Returns the slider, if the task has one.
    pub fn lease_slider(&self) -> Option<LeaseSlider> {
        let lease_of = |run: &Timeline| match run.setup().settings.get(TryKind::LEASE)? {
            Value::Time(lease) if self.try_kind() == TryKind::Lease => Some(lease),
            _ => None,
        };
        let (shown, scripted) =
            (self.timeline(), lease_of(self.rehearsals[self.narrated_run()].timeline())?);
        let breaks = self.shows_own_try().then(|| !shown.broken().is_empty());
        Some(LeaseSlider { lease: lease_of(shown)?, most: scripted + scripted, breaks })
    }

    /// Shows how the part's run ends with another lease. A length that the protocol refuses changes nothing.
    pub fn drag_lease(&mut self, lease: Span) {
        let scripted = self.rehearsals[self.narrated_run()].timeline();
        let mut setup = scripted.setup().clone();
        if self.lease_slider().is_some()
            && setup.settings.set(TryKind::LEASE, &lease.to_string()).is_ok()
        {
            let run = Timeline::new(setup, scripted.rules().to_vec());
            self.put_try_away();
            self.show_own_try(run);
        }
    }
}
