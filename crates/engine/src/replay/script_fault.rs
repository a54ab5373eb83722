//! Every kind of fault that a script can make. A search either tries a kind, or lists it as not tried.

use faultline_arenas::fault::Fault;
use faultline_kernel::{Action, Jump, Rate};

/// Defines [`ScriptFault`] together with the list of its variants, so that the list cannot miss one.
macro_rules! script_faults {
    ($($(#[$doc:meta])* $name:ident,)*) => {
        /// A kind of interference with a run.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum ScriptFault {
            /// A fault that the bounds of a search count.
            Counted(Fault),
            $($(#[$doc])* $name,)*
        }

        impl ScriptFault {
            pub fn all() -> impl Iterator<Item = ScriptFault> {
                Fault::ALL.into_iter().map(ScriptFault::Counted).chain([$(ScriptFault::$name),*])
            }
        }
    };
}

script_faults! {
    /// A node's wall clock jumps back.
    ClockBack,
    /// Every message on a wire is late.
    SlowWire,
    /// A link is cut in both directions. That is one line of a script, but two actions.
    TwoWayCut,
    /// A timer fires before it is due.
    EarlyTimer,
    /// A message arrives before it is due, and may overtake others.
    EarlyMessage,
}

impl ScriptFault {
    /// Returns the fault that `action` makes if a script gives it. Requests, waits and repairs make none.
    pub fn of(action: Action) -> Option<ScriptFault> {
        use ScriptFault::{ClockBack, Counted, EarlyMessage, EarlyTimer, SlowWire};
        match action {
            Action::Crash { .. } | Action::CrashSending { .. } => Some(Counted(Fault::Crash)),
            Action::Pause(_) => Some(Counted(Fault::Pause)),
            Action::Cut(..) => Some(Counted(Fault::Cut)),
            Action::Drop(_) => Some(Counted(Fault::Drop)),
            Action::Duplicate(_) => Some(Counted(Fault::Duplicate)),
            Action::Delay(at, by) if at.is_every() => (!by.is_zero()).then_some(SlowWire),
            Action::Delay(..) => Some(Counted(Fault::Delay)),
            Action::Jump(_, Jump::Forward(_)) => Some(Counted(Fault::Jump)),
            Action::Jump(_, Jump::Back(_)) => Some(ClockBack),
            Action::Skew(_, rate) => (rate != Rate::TRUE).then_some(Counted(Fault::Skew)),
            Action::Fire { .. } => Some(EarlyTimer),
            Action::Deliver(_) => Some(EarlyMessage),
            Action::Elapse
            | Action::Command(_)
            | Action::Restart(_)
            | Action::Resume(_)
            | Action::Heal(..) => None,
        }
    }

    /// Returns the kind that this fault counts as. Returns `None` if it only chooses the next step.
    pub(crate) fn counts_as(self) -> Option<Fault> {
        match self {
            ScriptFault::Counted(fault) => Some(fault),
            ScriptFault::ClockBack => Some(Fault::Jump),
            ScriptFault::SlowWire => Some(Fault::Delay),
            ScriptFault::TwoWayCut => Some(Fault::Cut),
            ScriptFault::EarlyTimer | ScriptFault::EarlyMessage => None,
        }
    }

    /// Returns the fault's name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            ScriptFault::Counted(fault) => fault.words().1,
            ScriptFault::ClockBack => "clock jumps back",
            ScriptFault::SlowWire => "slow wires",
            ScriptFault::TwoWayCut => "two-way cuts",
            ScriptFault::EarlyTimer => "early timers",
            ScriptFault::EarlyMessage => "early deliveries",
        }
    }
}
