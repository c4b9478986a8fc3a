// SPDX-License-Identifier: Apache-2.0
// Types for .ci/lint, which generates the namespace v1 from the .proto files.

type View = import('preact').ComponentChildren;

/** Answers of the API, by path. */
interface Answers {
  access: v1.AccessRules;
  browse: v1.BrowsePage;
  contents: v1.ContentPage;
  'lock-keys': v1.LockKeyPage;
  object: v1.Inspection;
  problems: v1.ObjectProblems;
  queue: v1.QueueDetail;
  rights: v1.CallerRights;
  series: v1.NodeSeries;
  usage: v1.UsageReport;
  watches: v1.FeedPage;
}

interface Context {
  /** Sends a GET. If the node refuses it, the error has the HTTP `status`. */
  api<Path extends keyof Answers>(path: Path, query?: Record<string, string>): Promise<Answers[Path]>;
  cluster: v1.ClusterOverview;
  /** Parameters in the fragment of the URL. */
  parameters: URLSearchParams;
}

interface ObjectContext extends Context {
  object: v1.Inspection;
  rights: v1.CallerRights;
}

/** Loads data and returns its view. It runs again for each refresh. */
type Page = (context: Context) => Promise<View>;
