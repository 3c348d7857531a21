package io.otedama.gateway.view;

import io.otedama.spi.AccountIssue;

/**
 * Tells one miner how a failed outcome check affects their account.
 *
 * @param amount what is at stake, in base units
 */
public record AccountNotice(AccountIssue.Kind kind, String text, long amount) {
    /**
     * Builds the notice for an account issue.
     *
     * @param amount the issue's amount, formatted as coins with the ticker
     */
    static AccountNotice of(AccountIssue issue, String amount) {
        String workers = String.join(", ", issue.workers());
        String text = switch (issue.kind()) {
            case UNCREDITED_WORK ->
                "Part of your valid work is earning nothing, about " + amount + " so far. Affected: " + workers + ".";
            case HARDWARE_FLOOR ->
                "Your hardware submits only shares far above its assigned difficulty, which has cost you" + " about "
                        + amount + " so far. Remove or raise a fixed difficulty on: " + workers + ".";
            case STALE_TIP ->
                "Your jobs build on an outdated block, which has wasted work worth about " + amount
                        + " so far. Affected: " + workers + ".";
            case UNPAYABLE ->
                "The pool has no way to pay " + amount + " of your balance and unpaid work until its operator"
                        + " acts.";
            case OVERDUE -> "Your payout of " + amount + " is overdue. It stays owed to you.";
        };
        return new AccountNotice(issue.kind(), text, issue.amount());
    }
}
