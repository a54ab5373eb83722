//! The answers on a fix's card. The chosen card has them in full, with their buttons; the others only their headlines.

use faultline_engine::fix::Grade;
use faultline_engine::words::{Text, fix as words};
use faultline_lab::fix::FixVerdict;
use faultline_player::questions::fixes::verdict::{ATTACK_AGAIN, NO_WORKER, VerdictView};
use faultline_player::widgets::context::on_press;
use faultline_player::widgets::icons::{Icon, icon};
use yew::prelude::*;

use super::CardContext;
use crate::page::sections::lesson::fix::FixMessage;
use crate::page::sections::lesson::fix::attempts::{Attempt, OWN};
use crate::page::sections::lesson::fix::staging::AttackResult;

const HARDER_ROUND: Text = Text::new("With one more fault, of any kind", "再加一个故障，类型不限");
const FAILS_ON_LESSON: Text = Text::new("Fails on the lesson’s run.", "重放本课仍然出错。");
const STOP: Text = Text::new("Stop", "停止");
const HARDER: Text = Text::new("Attack harder", "加大攻击");
const WATCH: Text = Text::new("Watch that run", "看这次运行");
const WATCH_AGAIN: Text = Text::new("Play it again", "再看一遍");
const EDIT: Text = Text::new("Edit your fix", "修改你的方案");

impl CardContext<'_> {
    pub(super) fn answers(&self, attempt: &Attempt, because: &str, is_chosen: bool) -> Html {
        // Withhold a verdict until the run that shows it is on the stage.
        let to_come = if is_chosen {
            self.props.attempts.attack_to_come(&self.props.run.look())
        } else {
            None
        };
        let draw = |(round, answer): (usize, &Option<FixVerdict>)| {
            let is_broken = |answer: &&FixVerdict| {
                answer.grade == Grade::Broken || self.fails_on_lesson(answer)
            };
            let answer =
                answer.as_ref().filter(|answer| to_come != Some(round) || !is_broken(answer));
            let view = VerdictView { lang: self.lang, verdict: answer };
            let instead = match answer {
                Some(answer) => self.fails_on_lesson(answer).then_some(FAILS_ON_LESSON),
                None => self.props.states.is_none().then_some(NO_WORKER),
            };
            // What is said of the run on the stage comes first.
            let own_attack = self.own_attack(attempt).filter(|_| round == 0 && is_chosen);
            let is_staged = self.props.run.lesson_state().is_some_and(|it| it.replays_attack);
            let [above, below] = if is_staged { [own_attack, None] } else { [None, own_attack] };
            let details = is_chosen.then(|| match answer {
                Some(answer) => self.details(
                    answer,
                    if round == 0 { because } else { "" },
                    self.buttons(attempt, round),
                ),
                None => self.progress(),
            });
            html! {
                <div class="fix-answer" data-grade={answer.map(|answer| answer.grade.name())} data-standing={view.standing()}>
                    if round > 0 { <small>{ HARDER_ROUND.say(self.lang) }</small> }
                    { above }{ view.line(instead) }{ below }
                    { details }
                </div>
            }
        };
        attempt.rounds.iter().enumerate().map(draw).collect()
    }

    /// Returns whether the fix fails on the lesson's run while the learner has their own attack.
    /// The usual wording, "the same run", would then be misread as the learner's run.
    fn fails_on_lesson(&self, answer: &FixVerdict) -> bool {
        answer.grade == Grade::Fails && answer.run.is_some() && self.has_own_attack()
    }

    /// Draws the result of the learner's attack, once the stage has shown it.
    fn own_attack(&self, attempt: &Attempt) -> Option<Html> {
        let lesson_state = self.props.run.lesson_state()?;
        let text = match self.props.attempts.own_attack? {
            _ if lesson_state.replays_attack && lesson_state.position() < lesson_state.target() => {
                Text::new("Your attack comes first…", "先重放你的攻击……")
            }
            AttackResult::Stopped if !lesson_state.replays_attack => Text::new(
                "It did stop your attack; this is another run.",
                "它挡住了你的攻击；这里是另一次运行。",
            ),
            AttackResult::Stopped => {
                Text::new("Your attack now ends without damage.", "你的攻击最终没能得手。")
            }
            AttackResult::Harms { .. } if attempt.works() => Text::new(
                "Your attack still does damage, which this verdict does not cover.",
                "你的攻击仍能造成损失，下面的结论不包括这种情况。",
            ),
            AttackResult::Harms { .. } => {
                Text::new("Your attack still does damage.", "你的攻击仍能得手。")
            }
            AttackResult::Misses => Text::new(
                "Your fault finds no target with this fix.",
                "在这个方案下，你的故障找不到注入点。",
            ),
        };
        Some(html! { <p class="fix-attack">{ text.say(self.lang) }</p> })
    }

    fn progress(&self) -> Html {
        let Some(states) = self.props.states else {
            return self.button(Icon::Bolt, ATTACK_AGAIN, FixMessage::Attack);
        };
        html! {
            <div class="fix-buttons" aria-live="off">
                <progress aria-hidden="true" />
                { self.button(Icon::Close, STOP, FixMessage::Stop) }
                <small>{ words::progress(self.lang, states) }</small>
            </div>
        }
    }

    fn details(&self, answer: &FixVerdict, because: &str, buttons: Html) -> Html {
        let (lang, view) = (self.lang, VerdictView { lang: self.lang, verdict: Some(answer) });
        let has_reason = answer.grade != Grade::Undecided && !because.is_empty();
        let is_small_print = has_reason && answer.grade == Grade::Holds;
        // The same run may break a law that is neither the goal nor about money.
        let is_same_run = answer.grade.works() && self.props.attempts.watched.is_none();
        let beside_goal = if is_same_run {
            self.props.run.look().broken().first().map(|(law, _)| *law)
        } else {
            None
        };
        let beside_goal = beside_goal.filter(|law| answer.laws.iter().all(|said| said != law.name));
        html! {
            <>
                if has_reason { <p class="fix-because">{ self.explained(because) }</p> }
                if !is_small_print && !self.fails_on_lesson(answer) { <p class="fix-sentence">{ answer.sentence(lang) }</p> }
                if let Some(law) = beside_goal { <p>{ words::remains(lang, law.breach.say(lang)) }</p> }
                { view.remarks(self.props.run.section) }
                <div class="fix-buttons">{ buttons }{ view.bounds(is_small_print) }</div>
            </>
        }
    }

    fn buttons(&self, attempt: &Attempt, round: usize) -> Html {
        let watch = if self.props.attempts.watched == Some(round) { WATCH_AGAIN } else { WATCH };
        let is_last = round + 1 == attempt.rounds.len();
        let attack = if attempt.next_round() == Some(round) { ATTACK_AGAIN } else { HARDER };
        let buttons = [
            (attempt.breaking_run(round).is_some(), Icon::Play, watch, FixMessage::Watch(round)),
            (is_last && attempt.next_round().is_some(), Icon::Bolt, attack, FixMessage::Attack),
            (is_last && attempt.name == OWN, Icon::Script, EDIT, FixMessage::Write),
        ];
        let offered = buttons.into_iter().filter(|(is_offered, ..)| *is_offered);
        offered.map(|(_, sign, label, message)| self.button(sign, label, message)).collect()
    }

    fn button(&self, sign: Icon, label: Text, message: FixMessage) -> Html {
        html! { <button type="button" onclick={on_press(message)}>{ icon(sign) }{ label.say(self.lang) }</button> }
    }
}
