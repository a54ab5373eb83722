//! The interpreters of Python, for users' workers, and of Lua, for their Redis scripts.
//! Each is a global function that the page and the laboratory call.

fn main() {
    if cfg!(target_arch = "wasm32") {
        interpreter::offer();
    } else {
        faultline::needs_a_browser();
    }
}

mod interpreter {
    use faultline::interpreters::{LUA, PYTHON};
    use faultline_kernel::services::redis::lua;
    use faultline_python::run;
    use faultline_python_calls::read_request;
    use js_sys::{Function, Reflect, Uint8Array};
    use wasm_bindgen::prelude::Closure;
    use wasm_bindgen::{JsCast, JsValue};

    fn run_lua(task: Vec<u8>, server: Function) -> Option<Vec<u8>> {
        lua::answer_with(faultline_lua::run, &task, &mut |command| {
            let reply = server.call1(&JsValue::NULL, &Uint8Array::from(command));
            Some(reply.ok()?.dyn_into::<Uint8Array>().ok()?.to_vec())
        })
    }

    pub(super) fn offer() {
        let answer = Closure::<dyn Fn(String) -> Option<String>>::new(|request: String| {
            let (program, replies) = read_request(&request)?;
            Some(run(program, &replies).write())
        });
        let script = Closure::<dyn Fn(Vec<u8>, Function) -> Option<Vec<u8>>>::new(run_lua);
        for (name, function) in [(PYTHON, answer.into_js_value()), (LUA, script.into_js_value())] {
            // Setting a property of the global object does not fail.
            let _ = Reflect::set(&js_sys::global(), &name.into(), &function);
        }
    }
}
