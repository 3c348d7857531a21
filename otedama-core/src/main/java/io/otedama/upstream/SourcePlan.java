package io.otedama.upstream;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Describes how the hashrate is divided among the sources. Sources without a priority split it, although operators
 * often expect a list to mean failover.
 */
final class SourcePlan {

    private SourcePlan() {}

    static String describe(List<WorkSource> sources) {
        List<List<WorkSource>> priorityGroups = List.copyOf(sources.stream()
                .collect(Collectors.groupingBy(WorkSource::priority, TreeMap::new, Collectors.toList()))
                .values());
        if (priorityGroups.isEmpty()) {
            return "Work sources: the pool's own nodes.";
        }
        List<WorkSource> first = priorityGroups.get(0);
        String backups = priorityGroups.stream().skip(1).map(SourcePlan::names).collect(Collectors.joining(", then "));
        boolean unweighted = first.size() > 1 && first.stream().allMatch(source -> source.weight() == 1);
        return "Work sources: " + names(first) + (first.size() == 1 ? " gets all the hashrate" : " take turns")
                + (backups.isEmpty() ? "." : "; backup: " + backups + ".")
                + (unweighted ? " To use a source only as a backup, give it a higher priority number." : "");
    }

    private static String names(List<WorkSource> group) {
        if (group.size() == 1) {
            return group.get(0).name();
        }
        double total = group.stream().mapToLong(WorkSource::weight).sum();
        return group.stream()
                .map(source -> source.name() + " (" + Math.round(100 * (source.weight() / total)) + "%)")
                .collect(Collectors.joining(" and "));
    }
}
