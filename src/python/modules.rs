//! The modules that a program can import, written in Python themselves. They keep no state, and reach the
//! world through `_host(name, *arguments)`.

use std::rc::Rc;
use std::sync::LazyLock;

use ruff_python_ast::Stmt;

use crate::python::value::{Env, Scope, Value};
use crate::python::{Interpreter, Run, hints};

/// The file of what Python has without an import. File 0 is the program, and module n is file n + 1.
pub(super) const BUILTINS: u8 = 1;

/// The names and texts of modules.
macro_rules! texts {
    ($($name:literal)+) => {
        &[$(($name, include_str!(concat!("modules/", $name, ".py"))),)+]
    };
}

const TEXTS: &[(&str, &str)] = texts! {
    "builtins" "_calendar" "_json_reader" "_json_writer" "_redis_commands" "_redis_connection" "_redis_exceptions"
    "_redis_lock" "_redis_pipeline" "_redis_retry" "_redis_url" "_requests_encoding" "_requests_exceptions" "_world"
    "bank" "base64" "contextlib" "dataclasses" "datetime" "functools" "hashlib" "hmac" "json" "logging" "math" "os"
    "random" "redis" "requests" "secrets" "socket" "string" "threading" "time" "uuid"
};

/// Only for annotations, which are not looked at.
const OF_TYPES: [&str; 2] = ["typing", "__future__"];

struct Module {
    name: &'static str,
    body: Vec<Stmt>,
}

static MODULES: LazyLock<Vec<Module>> = LazyLock::new(|| {
    let parsed = TEXTS.iter().map(|(name, text)| {
        let parsed = ruff_python_parser::parse_module(text);
        let parsed = parsed.unwrap_or_else(|why| panic!("the module {name} of this crate: {why}"));
        Module { name, body: parsed.into_syntax().body.into_iter().collect() }
    });
    parsed.collect()
});

pub(super) fn name_of(file: u8) -> &'static str {
    let module = usize::from(file).checked_sub(1).and_then(|at| MODULES.get(at));
    module.map_or("worker", |module| module.name)
}

impl<'p> Interpreter<'p> {
    pub(super) fn load_builtins(&mut self) -> Run<'p, ()> {
        let builtins = Rc::clone(&self.builtins);
        self.block(&MODULES[0].body, &builtins)
    }

    fn module(&mut self, name: &str) -> Run<'p, Env<'p>> {
        if let Some(module) = self.modules.get(name) {
            return Ok(Rc::clone(module));
        }
        let found = (BUILTINS..).zip(&*MODULES).skip(1).find(|(_, module)| module.name == name);
        let Some((file, module)) = found else {
            let instead = hints::instead_of_module(name);
            let why = format!("'{name}' is not simulated: {instead}");
            return self.fail("ModuleNotFoundError", why);
        };
        let env = Scope::of_module(&self.builtins, file);
        self.modules.insert(module.name, Rc::clone(&env));
        self.block(&module.body, &env)?;
        Ok(env)
    }

    /// `import redis.exceptions` gives the last part.
    pub(super) fn import(&mut self, path: &str) -> Run<'p> {
        if OF_TYPES.contains(&path) {
            return Ok(Value::Module(Scope::of_module(&self.builtins, BUILTINS)));
        }
        let mut parts = path.split('.');
        let mut module = Value::Module(self.module(parts.next().unwrap_or_default())?);
        for part in parts {
            module = self.attribute(&module, part)?;
        }
        Ok(module)
    }

    pub(super) fn import_from(&mut self, path: &str, name: &str) -> Run<'p> {
        if OF_TYPES.contains(&path) {
            return Ok(Value::None);
        }
        let module = self.import(path)?;
        self.attribute(&module, name)
    }

    /// The class of an exception that a reply raises.
    pub(super) fn class_of(&mut self, module: &str, name: &str) -> Run<'p> {
        let env =
            if module == "builtins" { Rc::clone(&self.builtins) } else { self.module(module)? };
        Ok(env.get(name).unwrap_or_else(|| panic!("there is no class {module}.{name}")))
    }
}
