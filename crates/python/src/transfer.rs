//! Runs a program's `transfer(id)` in place of `pay(order)`, with the names of the module `banks` given.
//!
//! The world asks for a transfer by sending `[id]` where an order is a plain number.

use ruff_python_ast::Stmt;
use ruff_text_size::Ranged;

use crate::Ending;
use crate::gaps::Gap;
use crate::scopes::Env;
use crate::value::Value;
use crate::{Interpreter, Run, Stop, comparisons};

/// The module, and also the name of its calls to the world.
pub(super) const BANKS: &str = "banks";

const GIVEN: [&str; 4] = ["north", "south", "log", "Refused"];

/// The modules that talk to the servers of `pay(order)`.
const CLIENTS: [&str; 3] = ["bank", "redis", "requests"];

impl<'p> Interpreter<'p> {
    /// Tells whether the servers behind a module are missing from this program's world.
    pub(super) fn lacks_servers_of(&self, module: &str) -> bool {
        if self.is_transfer { CLIENTS.contains(&module) } else { module == BANKS }
    }

    /// Runs the program's top level. Refuses a statement that replaces a given name.
    pub(super) fn load_transfer(&mut self, body: &'p [Stmt], module: &Env<'p>) -> Run<'p, ()> {
        let banks = self.import(BANKS, None)?;
        for name in GIVEN {
            let given = self.attribute(&banks, name)?;
            self.set(module, name, given)?;
        }
        for statement in body {
            self.block(std::slice::from_ref(statement), module)?;
            for name in GIVEN {
                let given = self.attribute(&banks, name)?;
                if !module.variables.get(name).is_some_and(|now| comparisons::is_same(&now, &given))
                {
                    let line = self.program.line_at(statement.start().into());
                    let what = format!(
                        "`{name}` is given, and your own is not simulated; remove it, or rename it"
                    );
                    return Err(Stop::Gap(Box::new(Gap { line, what })));
                }
            }
        }
        Ok(())
    }

    /// Calls `transfer`, and tells the world its answer and the line that returned it.
    pub(super) fn transfer(&mut self, request: &Value<'p>, module: &Env<'p>) -> Run<'p, Ending> {
        let result = if module.variables.has("transfer") {
            let id = self.items(request)?;
            let called = self
                .look_up("transfer", module)
                .and_then(|function| self.call(&function, id, vec![]));
            called.and_then(|result| self.awaited_if_async(result))
        } else {
            self.fail("NameError", "define a function transfer(id)")
        };
        match &result {
            Ok(answer @ Value::Bool(_)) => {
                let line = self.program.line_at(self.last_return.0);
                self.host(BANKS, &[Value::str("return"), answer.clone(), Value::Int(line.into())])?;
            }
            Ok(other) => {
                let line = self.program.line_at(self.last_statement);
                let kind = if matches!(other, Value::None) { "None" } else { other.type_name() };
                let error =
                    format!("TypeError: transfer(id) must return True or False, not {kind}");
                return Ok(Ending::Raised { error, line });
            }
            Err(_) => {}
        }
        self.ending(result)
    }
}

/// Removes the advice to use `--python`, which runs no transfer.
pub(super) fn without_remedy(mut gap: Gap) -> Gap {
    if let Some((what, advice)) = gap.what.rsplit_once("; ")
        && advice.contains("--python")
    {
        gap.what.truncate(what.len());
    }
    gap
}
