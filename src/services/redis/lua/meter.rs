//! The budget of a script, so that none freezes its caller or takes its memory.
//!
//! One instruction can copy or compare a long string, so each costs more the more memory the script holds. That also pays
//! for most functions of the library; `prices.lua` charges for the others.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use omnilua::{
    Function, Lua, LuaError, LuaString, Result, Sandbox, SandboxConfig, Table, TripReason, Value,
};

use super::super::reply::Reply;
use super::Next;

/// Over all runs of a script: one for each command that it calls, and the last.
const MOST_STEPS: u64 = 5_000_000;
/// The cost of a new interpreter.
const STEPS_TO_START: u64 = 12_000;
/// The cost of an instruction or a call, and what each KB that the script holds adds to it.
const STEPS_PER_INSTRUCTION: f64 = 20.0;
const STEPS_PER_HELD_KB: f64 = 2.0;
/// The cost of a value that passes between Lua and Redis. Each of its bytes costs one more step.
const STEPS_PER_VALUE: u64 = 40;
const MOST_BYTES: usize = 4 << 20;
/// The most that one instruction may allocate before the limit on memory is checked again.
const MOST_BYTES_AT_ONCE: usize = 48 << 20;
/// The stack does not count as memory, so it has limits of its own.
const MOST_CALLS: i64 = 100;
const MOST_VARARGS: i64 = 250;

/// The meter's handles on an interpreter. They keep it alive, and it owns the meter, so the meter only borrows them.
pub(super) struct Probes {
    /// Counts instructions and the steps of matching patterns.
    sandbox: Sandbox,
    collectgarbage: Function,
    getinfo: Function,
    getlocal: Function,
}

/// Counts the work of one run of a script, and stops it.
pub(super) struct Meter {
    probes: Weak<Probes>,
    most_bytes: usize,
    /// The steps of this run that the sandbox does not count.
    extra: Cell<u64>,
    /// The steps of the runs before.
    earlier: Cell<u64>,
    stopped_for: RefCell<Option<Next>>,
}

impl Meter {
    /// Limits the interpreter. The meter works for as long as the probes are kept.
    pub(super) fn install(lua: &Lua, text: &[u8]) -> Result<(Rc<Self>, Rc<Probes>)> {
        // One instruction joins all strings of `a .. b .. c`, and Lua takes at most 200 of them.
        let joins = text.windows(2).filter(|pair| pair == b"..").count().min(200);
        let most_bytes = MOST_BYTES.min(MOST_BYTES_AT_ONCE / (joins + 1));
        let debug: Table = lua.globals().raw_get("debug")?;
        let probes = Rc::new(Probes {
            sandbox: limit(lua, MOST_STEPS, most_bytes)?,
            collectgarbage: lua.globals().raw_get("collectgarbage")?,
            getinfo: debug.raw_get("getinfo")?,
            getlocal: debug.raw_get("getlocal")?,
        });
        let meter = Self {
            probes: Rc::downgrade(&probes),
            most_bytes,
            extra: Cell::new(STEPS_TO_START),
            earlier: Cell::new(0),
            stopped_for: RefCell::new(None),
        };
        Ok((Rc::new(meter), probes))
    }

    /// From now on, charges for each instruction and call.
    pub(super) fn begin(self: &Rc<Self>, lua: &Lua) -> Result<()> {
        let (meter, kb_at_first) = (Rc::clone(self), lua.gc().count()?);
        let hook = lua.create_function(move |lua, event: LuaString| {
            // An error in a hook corrupts the interpreter. After `stop`, the next instruction fails by itself.
            let _ = meter.charge(lua, &event, kb_at_first);
            Ok(())
        })?;
        let debug: Table = lua.globals().raw_get("debug")?;
        debug.raw_get::<_, Function>("sethook")?.call((hook, "c", 1))
    }

    fn charge(&self, lua: &Lua, event: &LuaString, kb_at_first: f64) -> Result<()> {
        let Some(probes) = self.probes.upgrade() else { return Ok(()) };
        let held_kb = (probes.collectgarbage.call::<_, f64>("count")? - kb_at_first).max(0.0);
        self.spend(lua, (STEPS_PER_INSTRUCTION + held_kb * STEPS_PER_HELD_KB) as u64)?;
        if event.as_bytes()? != b"call" {
            return Ok(());
        }
        // Level 2 of the stack is the function that was called.
        let excess = if !matches!(probes.getinfo.call((MOST_CALLS, ""))?, Value::Nil) {
            format!("comes near a stack overflow with {MOST_CALLS} nested calls")
        } else if !matches!(probes.getlocal.call((2_i64, -MOST_VARARGS))?, Value::Nil) {
            format!("passes {MOST_VARARGS} values at once")
        } else {
            return Ok(());
        };
        self.stop(lua, Next::Ends(exceeds(&excess)))
    }

    pub(super) fn spend(&self, lua: &Lua, steps: u64) -> Result<()> {
        self.extra.set(self.extra.get().saturating_add(steps));
        if self.steps().saturating_add(self.earlier.get()) > MOST_STEPS {
            return self.stop(lua, Next::Ends(too_many_steps()));
        }
        Ok(())
    }

    /// Charges for a value that passes between Lua and Redis.
    pub(super) fn pass(&self, lua: &Lua, bytes: usize) -> Result<()> {
        self.spend(lua, STEPS_PER_VALUE + bytes as u64)
    }

    /// Charges for the earlier run that ended here, at a command that had no reply then.
    pub(super) fn replay(&self, lua: &Lua) -> Result<()> {
        self.earlier.set(self.earlier.get().saturating_add(self.steps()));
        self.spend(lua, 0)
    }

    /// Ends the run with `next`. Always fails, and no `pcall` can catch that.
    pub(super) fn stop<T>(&self, lua: &Lua, next: Next) -> Result<T> {
        let first = self.stopped_for().unwrap_or(next);
        self.stopped_for.replace(Some(first));
        limit(lua, 0, self.most_bytes)?;
        Err(LuaError::runtime(format_args!("stopped")).into())
    }

    /// Why the run was stopped, if it was.
    pub(super) fn stopped_for(&self) -> Option<Next> {
        self.stopped_for.borrow().clone().or_else(|| {
            Some(Next::Ends(match self.probes.upgrade()?.sandbox.tripped()? {
                TripReason::Instructions => too_many_steps(),
                TripReason::Memory => self.too_much_memory(),
            }))
        })
    }

    /// Stops the run unless a string of this length is within the limit.
    pub(super) fn reserve(&self, lua: &Lua, bytes: f64) -> Result<()> {
        if bytes > self.most_bytes as f64 {
            return self.stop(lua, Next::Ends(self.too_much_memory()));
        }
        Ok(())
    }

    fn steps(&self) -> u64 {
        let counted = self.probes.upgrade().and_then(|probes| probes.sandbox.instructions_used());
        self.extra.get().saturating_add(counted.unwrap_or(0))
    }

    fn too_much_memory(&self) -> Reply {
        exceeds(&format!("takes over {} KB of memory", self.most_bytes >> 10))
    }
}

/// The gap for a script that does `what`.
pub(super) fn exceeds(what: &str) -> Reply {
    Reply::too_much(&format!("this script {what}"))
}

fn too_many_steps() -> Reply {
    exceeds("takes over 5,000,000 steps")
}

fn limit(lua: &Lua, steps: u64, bytes: usize) -> Result<Sandbox> {
    lua.install_sandbox(SandboxConfig {
        instruction_limit: Some(steps),
        memory_limit_bytes: Some(bytes),
        check_interval: 1,
        remove_globals: Vec::new(), // the prelude shows a script only what Redis has
    })
}
