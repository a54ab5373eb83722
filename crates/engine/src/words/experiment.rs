//! Figures and descriptions of the probabilities that experiments measure.

use super::Lang;
use super::narrate::protocol_title;
use super::text::{Text, fill, labelled};
use crate::catalog::{Arena, Entry};
use crate::figure::{Bars, Curve, Curves, Point};
use crate::measure::costs::PaymentCost;
use crate::measure::experiment::{self, Experiment, Logistic, Measured, Tally};

pub fn figure(lang: Lang, measured: &Measured) -> Curves {
    let experiment = measured.experiment;
    let curve = |(curve, tallies): (&experiment::Curve, &Vec<Tally>)| {
        let point = |(x, tally): (&u64, &Tally)| Point {
            x: *x as f64,
            y: tally.share(),
            interval: tally.interval(),
        };
        let formula = experiment.fit(tallies);
        Curve {
            name: curve.title.say(lang).to_owned(),
            points: experiment.points.iter().zip(tallies).map(point).collect(),
            formula: formula.map(|it| Box::new(move |x| it.at(x)) as Box<dyn Fn(f64) -> f64>),
        }
    };
    Curves {
        title: experiment.title.say(lang).to_owned(),
        x: experiment.x.say(lang).to_owned(),
        y: experiment.y.say(lang).to_owned(),
        curves: experiment.curves.iter().zip(&measured.curves).map(curve).collect(),
    }
}

/// The description of a curve.
pub struct Course {
    pub curve: String,
    /// The curve's first and last values, in words.
    pub goes: String,
    /// A description of how well a logistic curve fits the points.
    pub fit: Option<String>,
}

pub fn courses(lang: Lang, measured: &Measured) -> Vec<Course> {
    let experiment = measured.experiment;
    let course = |(curve, tallies): (&experiment::Curve, &Vec<Tally>)| Course {
        curve: curve.title.say(lang).to_owned(),
        goes: describe_curve(lang, experiment, tallies),
        fit: fit(lang, experiment, tallies),
    };
    experiment.curves.iter().zip(&measured.curves).map(course).collect()
}

/// States the sample size, such as `200 runs for each point.`
pub fn runs(lang: Lang, measured: &Measured) -> String {
    let text = Text::new("{} runs for each point.", "每个点运行 {} 次。");
    fill(text.say(lang), &[measured.seeds().to_string()])
}

/// Formats an experiment and all its results as lines of text.
pub fn summary(lang: Lang, measured: &Measured) -> String {
    let Experiment { title, gloss, finding, .. } = measured.experiment;
    let mut text = format!("{}\n{}\n{}\n", title.say(lang), gloss.say(lang), runs(lang, measured));
    for Course { curve, goes, fit } in courses(lang, measured) {
        text += &format!("  {}\n", labelled(lang, &curve, &goes));
        text.extend(fit.map(|fit| format!("    {fit}\n")));
    }
    text + finding.say(lang) + "\n"
}

/// Describes a curve's ends and where it crosses 50 %, such as `0 % at 2, 100 % at 40, 50 % at 9.6`.
fn describe_curve(lang: Lang, experiment: &Experiment, tallies: &[Tally]) -> String {
    let chances = experiment.chances(tallies);
    let (Some((from, first)), Some((to, last))) = (chances.first(), chances.last()) else {
        return String::new();
    };
    if tallies.iter().all(|tally| tally.hits == tallies[0].hits) {
        let (low, high) = tallies[0].interval();
        let text = Text::new(
            "{} everywhere; the true chance is between {} and {}",
            "始终是 {}；真实概率在 {} 到 {} 之间",
        );
        return fill(text.say(lang), &[percent(*first), percent(low), percent(high)]);
    }
    let ends = Text::new("{} at {}, {} at {}", "{}（x = {}），{}（x = {}）");
    let ends =
        fill(ends.say(lang), &[percent(*first), from.to_string(), percent(*last), to.to_string()]);
    let passes = |pair: &&[(f64, f64)]| (pair[0].1 < 0.5) != (pair[1].1 < 0.5);
    let Some([before, after]) = chances.windows(2).find(passes) else { return ends };
    let half = before.0 + (after.0 - before.0) * (0.5 - before.1) / (after.1 - before.1);
    ends + &fill(Text::new(", 50 % at {}", "，50 %（x = {}）").say(lang), &[format!("{half:.1}")])
}

/// Describes how well a logistic curve fits the points.
fn fit(lang: Lang, experiment: &Experiment, tallies: &[Tally]) -> Option<String> {
    let formula = experiment.fit(tallies)?;
    let chances = experiment.chances(tallies);
    let is_within = |((x, _), tally): &(&(f64, f64), &Tally)| {
        let (low, high) = tally.interval();
        (low..=high).contains(&formula.at(*x))
    };
    let within = chances.iter().zip(tallies).filter(is_within).count();
    let Logistic { middle, width } = formula;
    let text = Text::new(
        "best logistic fit 1 / (1 + e^−((x − {}) / {})): {} percentage points off on average, inside {} of {} intervals",
        "最佳 logistic 拟合 1 / (1 + e^−((x − {}) / {}))：平均偏离 {} 个百分点，{}/{} 个点落在区间内",
    );
    let [within, points] = [within, chances.len()].map(|count| count.to_string());
    let values = [
        format!("{middle:.1}"),
        format!("{width:.2}"),
        format!("{:.1}", formula.off(&chances) * 100.0),
        within,
        points,
    ];
    Some(fill(text.say(lang), &values))
}

/// Formats a fraction as a percentage, such as `0 %`, `0.4 %` or `12 %`.
fn percent(share: f64) -> String {
    let percent = share * 100.0;
    let places = usize::from(percent > 0.0 && percent < 9.95);
    format!("{percent:.places$} %")
}

/// Builds a bar chart of what one payment costs under each protocol of an arena.
pub fn costs(lang: Lang, arena: &Arena, costs: &[(&Entry, PaymentCost)]) -> Bars {
    let gloss = Text::new(
        "What one payment costs until the customer has an answer, if nothing goes wrong.",
        "一切正常时，一笔付款到用户得到结果为止的代价。",
    );
    let heads = [
        Text::new("messages", "消息数"),
        Text::new("one after the other", "消息延迟次数"),
        Text::new("forced writes", "强制落盘次数"),
    ];
    let row = |(entry, cost): &(&Entry, PaymentCost)| {
        (protocol_title(lang, entry.arena, entry.id).to_owned(), cost.values().to_vec())
    };
    Bars {
        title: arena.title.say(lang).to_owned(),
        gloss: gloss.say(lang).to_owned(),
        heads: heads.map(|head| head.say(lang).to_owned()).to_vec(),
        rows: costs.iter().map(row).collect(),
    }
}

/// Formats a bar chart of costs as lines of text.
pub fn costs_text(lang: Lang, costs: &Bars) -> String {
    let row = |(name, values): &(String, Vec<usize>)| {
        let values = costs
            .heads
            .iter()
            .zip(values)
            .map(|(head, value)| labelled(lang, head, &value.to_string()));
        let values = values.collect::<Vec<_>>().join(Text::new(", ", "，").say(lang));
        format!("  {}\n", labelled(lang, name, &values))
    };
    format!("{}\n{}\n{}", costs.title, costs.gloss, costs.rows.iter().map(row).collect::<String>())
}
