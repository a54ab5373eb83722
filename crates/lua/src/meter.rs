//! Limits a script's time and memory, so that it cannot freeze its caller or exhaust the caller's memory.
//!
//! A single instruction can copy or compare a long string. So the cost of every instruction grows with an
//! upper bound on the size of the script's largest value. This also covers most library functions;
//! `prices.lua` charges for the rest.

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::{Rc, Weak};

use faultline_resp::Reply;
use faultline_resp::script::Next;
use omnilua::{
    Function, Lua, LuaError, LuaString, Result, Sandbox, SandboxConfig, Table, TripReason, Value,
};

const MOST_STEPS: u64 = 5_000_000;
/// The base cost of an instruction or a call. Each KB of the script's largest value adds `STEPS_PER_KB`.
const STEPS_PER_INSTRUCTION: f64 = 20.0;
const STEPS_PER_KB: f64 = 4.0;
/// The cost of a value that passes between Lua and Redis. Each of its bytes costs one more step.
const STEPS_PER_VALUE: u64 = 40;
/// The base cost of `load` and `loadstring`. Each byte of source adds at least `STEPS_PER_COMPILED_BYTE`.
const STEPS_TO_COMPILE: u64 = 500;
const STEPS_PER_COMPILED_BYTE: u64 = 8;
const MOST_BYTES: usize = 4 << 20;
/// The most that one instruction may allocate before the limit on memory is checked again.
const MOST_BYTES_AT_ONCE: usize = 48 << 20;
/// The maximum call depth. The memory limit does not cover the stack, so this and `MOST_VARARGS` bound it.
const MOST_CALLS: i64 = 100;
const MOST_VARARGS: i64 = 250;

/// The handles through which the meter inspects an interpreter. They keep the interpreter alive, and the interpreter
/// owns the meter, so the meter holds only a weak reference to them.
pub(super) struct Probes {
    /// The sandbox, which counts instructions and pattern-matching steps.
    sandbox: Sandbox,
    collectgarbage: Function,
    getinfo: Function,
    getlocal: Function,
}

/// An upper bound on the size of a script's largest value.
///
/// While garbage collection is off, no value can exceed the heap's largest growth between two measurements. Collection
/// starts when the heap reaches half the memory limit. From then on, the bound is the script's total memory use.
struct Heap {
    kb_at_first: f64,
    last_kb: Cell<f64>,
    /// The heap's largest growth between two measurements in KB, or `None` once garbage collection has started.
    largest_growth: Cell<Option<f64>>,
}

impl Heap {
    fn new(kb: f64) -> Heap {
        Heap { kb_at_first: kb, last_kb: Cell::new(kb), largest_growth: Cell::new(Some(0.0)) }
    }

    fn largest_kb(&self, collectgarbage: &Function, most_bytes: usize) -> Result<f64> {
        let kb: f64 = collectgarbage.call("count")?;
        let growth = kb - self.last_kb.replace(kb);
        if let Some(largest) = self.largest_growth.take() {
            if kb < (most_bytes / 2 / 1024) as f64 {
                self.largest_growth.set(Some(largest.max(growth)));
                return Ok(largest.max(growth));
            }
            collectgarbage.call::<_, ()>("restart")?;
        }
        Ok((kb - self.kb_at_first).max(0.0))
    }
}

/// A counter of a script's work, which stops the script when it exceeds a limit.
pub(super) struct Meter {
    probes: Weak<Probes>,
    most_bytes: Cell<usize>,
    heap: OnceCell<Heap>,
    /// The steps that the sandbox does not count.
    extra: Cell<u64>,
    stopped_for: RefCell<Option<Next>>,
}

impl Meter {
    /// Installs the limits on `lua`. The caller must keep the returned probes alive for as long as it uses the meter.
    pub(super) fn install(lua: &Lua, text: &[u8]) -> Result<(Rc<Self>, Rc<Probes>)> {
        let most_bytes = most_bytes(text);
        let debug: Table = lua.globals().raw_get("debug")?;
        let probes = Rc::new(Probes {
            sandbox: limit(lua, MOST_STEPS, most_bytes)?,
            collectgarbage: lua.globals().raw_get("collectgarbage")?,
            getinfo: debug.raw_get("getinfo")?,
            getlocal: debug.raw_get("getlocal")?,
        });
        let meter = Self {
            probes: Rc::downgrade(&probes),
            most_bytes: Cell::new(most_bytes),
            heap: OnceCell::new(),
            extra: Cell::new(0),
            stopped_for: RefCell::new(None),
        };
        Ok((Rc::new(meter), probes))
    }

    /// Starts charging for each instruction and call.
    pub(super) fn begin(self: &Rc<Self>, lua: &Lua) -> Result<()> {
        lua.gc().stop()?;
        let _ = self.heap.set(Heap::new(lua.gc().count()?));
        let meter = Rc::clone(self);
        let hook = lua.create_function(move |lua, event: LuaString| {
            // An error in a hook corrupts the interpreter. After `stop`, the next instruction fails by itself.
            let _ = meter.charge(lua, &event);
            Ok(())
        })?;
        let debug: Table = lua.globals().raw_get("debug")?;
        debug.raw_get::<_, Function>("sethook")?.call((hook, "c", 1))
    }

    fn charge(&self, lua: &Lua, event: &LuaString) -> Result<()> {
        let Some(probes) = self.probes.upgrade() else { return Ok(()) };
        let largest_kb = self.measure()?;
        self.spend(lua, (STEPS_PER_INSTRUCTION + largest_kb * STEPS_PER_KB) as u64)?;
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

    /// Measures the heap, and returns an upper bound on the size of the largest value, in KB. Everything allocated
    /// since the previous measurement counts as one value.
    pub(super) fn measure(&self) -> Result<f64> {
        let (Some(probes), Some(heap)) = (self.probes.upgrade(), self.heap.get()) else {
            return Ok(0.0);
        };
        heap.largest_kb(&probes.collectgarbage, self.most_bytes.get())
    }

    pub(super) fn spend(&self, lua: &Lua, steps: u64) -> Result<()> {
        self.extra.set(self.extra.get().saturating_add(steps));
        if self.steps() > MOST_STEPS {
            return self.stop(lua, Next::Ends(too_many_steps()));
        }
        Ok(())
    }

    /// Charges for a value that passes between Lua and Redis.
    pub(super) fn pass(&self, lua: &Lua, bytes: usize) -> Result<()> {
        self.spend(lua, STEPS_PER_VALUE + bytes as u64)
    }

    /// Charges for source code that the script compiles, and lowers the memory limit if that code has many `..`.
    pub(super) fn compile(&self, lua: &Lua, text: &[u8]) -> Result<()> {
        // The compiler walks its list of jumps for each `or` and `elseif`, so compile time can be quadratic.
        let bytes = text.len() as u64;
        self.spend(lua, STEPS_TO_COMPILE + bytes * (STEPS_PER_COMPILED_BYTE + bytes / 1024))?;
        let most_bytes = most_bytes(text);
        if most_bytes < self.most_bytes.get() {
            self.most_bytes.set(most_bytes);
            // A new limit makes the sandbox count from zero.
            self.extra.set(self.steps());
            limit(lua, MOST_STEPS, most_bytes)?;
        }
        Ok(())
    }

    /// Aborts the script with the result `next`. Always returns an error, from which `pcall` cannot recover.
    pub(super) fn stop<T>(&self, lua: &Lua, next: Next) -> Result<T> {
        let first = self.stopped_for().unwrap_or(next);
        self.stopped_for.replace(Some(first));
        limit(lua, 0, self.most_bytes.get())?;
        Err(LuaError::runtime(format_args!("stopped")).into())
    }

    /// Returns the reason why the script was stopped, if it was.
    pub(super) fn stopped_for(&self) -> Option<Next> {
        self.stopped_for.borrow().clone().or_else(|| {
            Some(Next::Ends(match self.probes.upgrade()?.sandbox.tripped()? {
                TripReason::Instructions => too_many_steps(),
                TripReason::Memory => self.too_much_memory(),
            }))
        })
    }

    /// Stops the script if a string of length `bytes` would exceed the memory limit.
    pub(super) fn reserve(&self, lua: &Lua, bytes: f64) -> Result<()> {
        if bytes > self.most_bytes.get() as f64 {
            return self.stop(lua, Next::Ends(self.too_much_memory()));
        }
        Ok(())
    }

    fn steps(&self) -> u64 {
        let counted = self.probes.upgrade().and_then(|probes| probes.sandbox.instructions_used());
        self.extra.get().saturating_add(counted.unwrap_or(0))
    }

    fn too_much_memory(&self) -> Reply {
        exceeds(&format!("takes over {} KB of memory", self.most_bytes.get() >> 10))
    }
}

/// Returns the memory limit for a script with this source. The more `..` it has, the lower the limit, because a single
/// instruction concatenates all strings of `a .. b .. c`. Lua allows at most 200 of them.
fn most_bytes(text: &[u8]) -> usize {
    let joins = text.windows(2).filter(|pair| pair == b"..").count().min(200);
    MOST_BYTES.min(MOST_BYTES_AT_ONCE / (joins + 1))
}

/// Returns the error for a script that exceeds one of Faultline's limits. `what` continues the words "this script".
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
