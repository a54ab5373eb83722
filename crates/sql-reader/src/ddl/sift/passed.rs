//! The list of what was passed over, for the answer.

use faultline_sql::tree::Refusal;

/// The most names of one kind that the answer spells out.
const MOST_NAMES: usize = 6;

#[derive(Default)]
pub(super) struct Passed {
    pub tables: Vec<String>,
    pub columns: Vec<String>,
    pub constraints: Vec<String>,
    pub code: Vec<String>,
    pub housekeeping: Vec<String>,
    pub unlogged: Vec<String>,
    /// The tables that foreign keys refer to, and that the file lacks.
    pub parents: Vec<String>,
}

/// Lists the first few of the distinct names, in English and in Chinese.
fn listed(names: &[String]) -> (String, String) {
    let mut distinct: Vec<&str> = Vec::new();
    for name in names {
        if !distinct.contains(&name.as_str()) {
            distinct.push(name);
        }
    }
    let (shown, more) = distinct.split_at(distinct.len().min(MOST_NAMES));
    let (en, zh) = (shown.join(", "), shown.join("、"));
    match more.len() {
        0 => (en, zh),
        more => (format!("{en} and {more} more"), format!("{zh} 等 {} 项", distinct.len())),
    }
}

impl Passed {
    pub(super) fn sentences(&self) -> Vec<Refusal> {
        let kinds = [
            ("tables", "表", &self.tables),
            ("unread columns", "未被读取的列", &self.columns),
            ("constraints and indexes", "约束和索引", &self.constraints),
            ("code", "代码", &self.code),
            ("housekeeping", "辅助语句", &self.housekeeping),
        ];
        let parts =
            kinds.into_iter().filter(|(.., names)| !names.is_empty()).map(|(en, zh, names)| {
                let names = listed(names);
                (format!("{en} ({})", names.0), format!("{zh}（{}）", names.1))
            });
        let (en, zh): (Vec<_>, Vec<_>) = parts.unzip();
        let list = (!en.is_empty()).then(|| {
            Refusal::new(
                "Passed over in the setup: {0}.",
                "初始化部分已略过：{1}。",
                &[&en.join("; "), &zh.join("；")],
            )
        });
        let unlogged = self.unlogged.iter().map(|table| {
            Refusal::new(
                "`{}` is UNLOGGED. A crash of the database would empty it, which is not simulated.",
                "`{}` 是 UNLOGGED 表。数据库崩溃会清空它，这一点没有模拟。",
                &[table],
            )
        });
        let (en, zh) = listed(&self.parents);
        let parents = (!en.is_empty()).then(|| {
            Refusal::new(
                "Assumed: the rows that foreign keys refer to in {0} exist, and nobody changes them.",
                "假设：外键在 {1} 里引用的行都存在，而且没有人修改它们。",
                &[&en, &zh],
            )
        });
        list.into_iter().chain(unlogged).chain(parents).collect()
    }
}
