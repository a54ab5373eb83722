//! Draws the verdict on a fix, wherever the page shows one.

use faultline_engine::fix::Grade;
use faultline_engine::words::{Lang, Text};
use faultline_lab::fix::{FixStanding, FixVerdict, SEARCHING};
use yew::prelude::*;

use crate::base::route::Route;
use crate::base::section::Section;
use crate::widgets::context::Link;
use crate::widgets::icons::{Icon, icon};

pub const NO_WORKER: Text = Text::new("The search could not start.", "搜索无法启动。");
pub const ATTACK_AGAIN: Text = Text::new("Attack again", "重新攻击");
const BOUNDS: Text = Text::new("What was searched", "搜索范围");
const LESSON: Text = Text::new("The lesson about that: ", "相关课程：");

/// A verdict as it is drawn. `verdict` is `None` while the search is running.
#[derive(Clone, Copy)]
pub struct VerdictView<'a> {
    pub lang: Lang,
    pub verdict: Option<&'a FixVerdict>,
}

impl VerdictView<'_> {
    /// Returns the value of `data-standing`, which gives an element and its children the verdict's colour.
    pub fn standing(self) -> Option<&'static str> {
        self.verdict.map(|verdict| verdict.standing().name())
    }

    /// Draws the verdict in one line, with its sign. `instead` replaces its words.
    pub fn line(self, instead: Option<Text>) -> Html {
        let sign = match self.verdict.map(|verdict| (verdict.standing(), verdict.grade)) {
            Some((FixStanding::Holds, _)) => Icon::Good,
            Some((FixStanding::Conditional, _)) => Icon::Bad,
            Some((FixStanding::Refuted, Grade::Fails)) => Icon::Close,
            Some((FixStanding::Refuted, _)) => Icon::Bolt,
            None if instead.is_none() => Icon::Open,
            _ => Icon::Help,
        };
        let own = self.verdict.map_or(SEARCHING.say(self.lang), |it| it.headline(self.lang));
        let words = instead.map_or(own, |text| text.say(self.lang));
        html! { <span class="fix-verdict" data-standing={self.standing()}>{ icon(sign) }<span>{ words }</span></span> }
    }

    /// Draws what is still possible under the fix, and the lesson about that, which opens in `section`.
    pub fn remarks(self, section: Section) -> Option<Html> {
        let (lang, verdict) = (self.lang, self.verdict?);
        Some(html! {
            <>
                if !verdict.remarks(lang).is_empty() { <p class="fix-remarks">{ verdict.remarks(lang) }</p> }
                if let Some(lesson) = verdict.lesson.as_deref().and_then(faultline_lessons::find) {
                    <p>
                        { LESSON.say(lang) }
                        <Link to={Route::Lesson { section, id: lesson.id.into(), part: String::new() }}>{ lesson.title(lang) }</Link>
                    </p>
                }
            </>
        })
    }

    /// Draws the search's bounds, folded. They begin with the verdict's sentence unless that is shown elsewhere.
    pub fn bounds(self, with_sentence: bool) -> Option<Html> {
        let (lang, verdict) = (self.lang, self.verdict?);
        let sentence =
            if with_sentence { [verdict.sentence(lang), " "].concat() } else { String::new() };
        let text = sentence + verdict.bounds(lang);
        (!text.is_empty())
            .then(|| html! { <details><summary>{ BOUNDS.say(lang) }</summary>{ text }</details> })
    }
}
