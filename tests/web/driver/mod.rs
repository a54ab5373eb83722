//! Drives the real app as a user does. Each action returns when the page has been drawn.

mod pointer;
mod tab;
mod target;

use faultline::page::browser;
use gloo::utils::{document, history, window};
use js_sys::{Date, Reflect};
pub(crate) use target::*;
pub(crate) use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{Event, EventInit, KeyboardEvent, KeyboardEventInit, MouseEvent, MouseEventInit};

const MOST_PRESSES: usize = 200;
const LONGEST_WAIT_MS: f64 = 60_000.0;

/// The page in a browser that has not seen it before.
pub(crate) struct Page;

impl Page {
    /// Loads an address such as `#learn` or `?present`.
    pub(crate) async fn open(address: &str) -> Page {
        faultline_engine::words::terms::load_built_in();
        tab::clear().await;
        Page.load(address).await;
        Page
    }

    /// Opens the first lesson before its first step.
    pub(crate) async fn at_the_start() -> Page {
        let page = Page::open("").await;
        page.press(button("How could that happen?")).await;
        page
    }

    /// Opens a script's run in the player.
    pub(crate) async fn with_script(script: &str) -> Page {
        let page = Page::open("#code/script").await;
        page.run_script(script).await;
        page.press(link("Open in the player")).await;
        page
    }

    /// Loads another address in the same tab.
    pub(crate) async fn load(&self, address: &str) {
        tab::close().await;
        tab::set_address(address);
        tab::load().await;
    }

    pub(crate) async fn reload(&self) {
        self.reload_after(|| {}).await;
    }

    /// Reloads, and lets something happen while the page is closed.
    pub(crate) async fn reload_after(&self, meanwhile: impl FnOnce()) {
        tab::close().await;
        meanwhile();
        tab::load().await;
    }

    /// Pastes a fragment into the address bar of the open page.
    pub(crate) async fn paste(&self, fragment: &str) {
        tab::navigate(|| window().location().set_hash(fragment)).await;
    }

    pub(crate) async fn back(&self) {
        tab::navigate(|| history().back()).await;
    }

    pub(crate) async fn forward(&self) {
        tab::navigate(|| history().forward()).await;
    }

    #[track_caller]
    pub(crate) fn press(&self, target: Target) -> impl Future<Output = ()> {
        let (pressed, click) = (target.first(), MouseEventInit::new());
        assert!(!pressed.has_attribute("disabled"), "{target:?} is disabled");
        click.set_bubbles(true);
        click.set_cancelable(true);
        pressed
            .dispatch_event(&MouseEvent::new_with_mouse_event_init_dict("click", &click).unwrap())
            .unwrap();
        tab::drawn()
    }

    /// Presses Enter on a target.
    #[track_caller]
    pub(crate) fn select(&self, target: Target) -> impl Future<Output = ()> {
        target.first().dispatch_event(&key_down("Enter")).unwrap();
        tab::drawn()
    }

    /// Presses keys, one after the other, where the focus is.
    pub(crate) async fn keys(&self, keys: &[&str]) {
        for key in keys {
            document().active_element().unwrap().dispatch_event(&key_down(key)).unwrap();
            yew::scheduler::flush().await;
        }
        tab::drawn().await;
    }

    /// Types into a field, moves a slider, or chooses an option by its value.
    #[track_caller]
    pub(crate) fn fill(&self, target: Target, value: &str) -> impl Future<Output = ()> {
        let (field, bubbling) = (target.first(), EventInit::new());
        bubbling.set_bubbles(true);
        Reflect::set(&field, &"value".into(), &value.into()).unwrap();
        for name in ["input", "change"] {
            field
                .dispatch_event(&Event::new_with_event_init_dict(name, &bubbling).unwrap())
                .unwrap();
        }
        tab::drawn()
    }

    #[track_caller]
    pub(crate) fn value(&self, target: Target) -> String {
        Reflect::get(&target.first(), &"value".into()).unwrap().as_string().unwrap()
    }

    pub(crate) async fn run_script(&self, script: &str) {
        self.fill(part("textarea"), script).await;
        self.press(button("Run this script")).await;
    }

    /// Presses a tab of Inspect, a tool behind Explore, or a button that a lesson keeps there.
    pub(crate) async fn use_tool(&self, name: &str) {
        if button(name).all().is_empty() {
            let is_behind = name == "Compare with…" && !button("Explore").all().is_empty();
            self.press(button(if is_behind { "Explore" } else { "Inspect" })).await;
        }
        self.press(button(name)).await;
    }

    /// Chooses a switch's value in All settings.
    pub(crate) async fn set(&self, switch: &str, value: &str) {
        self.use_tool("All settings").await;
        self.press(field(&format!("{value}*")).inside(group(&format!("{switch}*")))).await;
        self.press(button("Close")).await;
    }

    /// Presses something on the stage, and chooses from its menu.
    pub(crate) async fn cause(&self, victim: &str, fault: &str) {
        self.press(on_stage(victim)).await;
        self.press(in_menu(fault)).await;
    }

    pub(crate) async fn press_until(&self, pressed: Target, wanted: Target) {
        for _ in (0..MOST_PRESSES).take_while(|_| wanted.all().is_empty()) {
            self.press(pressed.clone()).await;
        }
        self.has(wanted);
    }

    pub(crate) async fn step_until(&self, wanted: Target) {
        self.press_until(button("One step"), wanted).await;
    }

    /// Goes on in a lesson by its main button, which skips questions.
    pub(crate) async fn read_until(&self, wanted: Target) {
        self.press_until(part(".lesson-nav > :last-child"), wanted).await;
    }

    /// Lets a run play until something is in sight.
    pub(crate) async fn watch_until(&self, wanted: Target) {
        let limit = Date::now() + LONGEST_WAIT_MS;
        while wanted.all().is_empty() && Date::now() < limit {
            tab::drawn().await;
        }
        self.has(wanted);
    }

    /// Returns all text in sight.
    pub(crate) fn text(&self) -> String {
        text_of(&document().get_element_by_id("page").unwrap())
    }

    pub(crate) fn step(&self) -> usize {
        let count = document().query_selector(".clock .count").unwrap().unwrap();
        text_of(&count).split(' ').nth(1).unwrap().parse().unwrap()
    }

    #[track_caller]
    pub(crate) fn says(&self, words: &str) {
        assert!(fits(&format!("*{words}*"), &self.text()), "no {words:?} in {:?}", self.text());
    }

    #[track_caller]
    pub(crate) fn has(&self, target: Target) {
        target.first();
    }

    #[track_caller]
    pub(crate) fn lacks(&self, target: Target) {
        assert_eq!(target.names(), [""; 0], "{target:?}");
    }

    #[track_caller]
    pub(crate) fn is_at(&self, fragment: &str) {
        assert_eq!(browser::fragment(), fragment);
    }
}

fn key_down(key: &str) -> KeyboardEvent {
    let pressed = KeyboardEventInit::new();
    pressed.set_key(key);
    pressed.set_bubbles(true);
    pressed.set_cancelable(true);
    KeyboardEvent::new_with_keyboard_event_init_dict("keydown", &pressed).unwrap()
}
