//! Shares an explanation: as a link, as a picture, and in the incident report.

use std::rc::Rc;

use faultline_engine::Timeline;
use faultline_engine::words::report::{explained_report, incident_report};
use faultline_engine::words::{Lang, Text};
use faultline_pictures::explanation::Explanation;
use yew::prelude::*;

use super::{OpenWhy, explained_at_once, long_run};
use crate::player::diagram::{ExplainedSteps, TimelineView};
use crate::player::picture::poster::poster;
use crate::player::run::Run;
use crate::questions::share::export::picture::Format;
use crate::questions::share::export::{Export, use_exports};
use crate::questions::share::{ShareLink, TIMELINE, picture_sharing, use_link};
use crate::widgets::sharing::Copied;

const LINK: Text = Text::new("Link to this explanation", "这份原因分析的链接");
pub(crate) const COPY_REPORT: Text = Text::new("Copy as incident report", "复制为事故报告");
const PICTURES: [(Format, Text); 2] = [
    (Format::Png, Text::new("Explanation as PNG", "导出原因分析 PNG")),
    (Format::Svg, Text::new("Explanation as SVG", "导出原因分析 SVG")),
];

/// Writes the incident report. It lists the run's events only if there is no explanation.
pub fn report(lang: Lang, run: &Timeline, explanation: Option<&Explanation>) -> String {
    match explanation {
        Some(explanation @ Explanation { headline, sentences, .. }) if !sentences.is_empty() => {
            let told: Vec<_> = sentences.iter().map(|one| (one.step, one.text.as_str())).collect();
            let opening = [vec![headline.clone()], explanation.culprit_lines(run, lang)].concat();
            explained_report(lang, run, &opening.join("\n  "), &told)
        }
        _ => incident_report(lang, run),
    }
}

/// Returns the explanation of a run's verdict for its report. That of a long run comes later, from a worker.
#[hook]
pub fn use_explanation(run: &Run, lang: Lang) -> Option<Rc<Explanation>> {
    let (late, timeline) = (use_state(|| None), run.look());
    let asked = (timeline.headline_law(), lang);
    let at_once = use_memo(asked, |(damage, _)| {
        let (law, _) = (*damage)?;
        let explanation = explained_at_once(run, &timeline, Some(law), lang).map(Rc::new);
        if explanation.is_none() {
            let keep = late.setter();
            let tell = Callback::from(move |explanation| keep.set(Some((asked, explanation))));
            long_run::explain(&timeline, Some(law), lang, tell);
        }
        explanation
    });
    match &*late {
        Some((about, explanation)) if *about == asked => Some(Rc::clone(explanation)),
        _ => Option::clone(&at_once),
    }
}

impl OpenWhy {
    /// Returns the data that the timeline needs to draw the explanation.
    pub fn drawn(&self) -> ExplainedSteps {
        ExplainedSteps {
            explanation: Rc::clone(&self.explanation),
            last_step: self.last_drawn(),
            shows_all: self.shows_all,
        }
    }

    /// Draws the picture to export. `static/drawing.js` puts each child of a heading on its own line.
    fn picture(&self) -> Html {
        if !self.shows_all {
            return poster(&self.shown.look(), &self.explanation, self.lang, (1280.0, 720.0));
        }
        let mut run = self.shown.copy_at_last_step();
        run.change(|run| run.seek(self.last_drawn()));
        let lines = (1..).zip(&self.explanation.sentences);
        html! {
            <>
                <h1>{ &self.explanation.headline }</h1>
                <TimelineView {run} lang={self.lang} size={TIMELINE} fit=true explained={self.drawn()} />
                <h2 class="diagram-heading">for (number, line) in lines { <span>{ format!("{number}. {}", line.text) }</span> }</h2>
            </>
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct ShareWhyProps {
    pub why: Rc<OpenWhy>,
}

/// Draws the Share dialog of Why?. For a recap, adds only the picture exports to the lesson's dialog.
#[component]
pub fn ShareWhy(ShareWhyProps { why }: &ShareWhyProps) -> Html {
    let (lang, title) = (why.lang, COPY_REPORT.say(why.lang));
    let whole = use_memo((), |()| {
        let mut whole = why.shown.copy_at_last_step();
        whole.draft.clone_from(&why.shown.draft);
        whole
    });
    let mut link = use_link(&whole);
    let picture = |format| Export::Picture(format, "why", why.picture());
    let exports = use_exports(lang, &PICTURES, &picture);
    if why.is_recap {
        return html! { <div class="share">{ exports }</div> };
    }
    let mut text = report(lang, &why.asked.look(), Some(&why.explanation));
    if let ShareLink::Made(link) = &mut link {
        *link = why.link_from(link);
        text = format!("{text}\n{link}\n");
    }
    let copied = html! { <Copied id="report" {title} button={title} {text} is_hidden=true /> };
    picture_sharing(lang, LINK, &link, Html::from_iter([copied, exports]))
}
