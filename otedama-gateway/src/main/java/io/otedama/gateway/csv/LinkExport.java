package io.otedama.gateway.csv;

import io.otedama.error.ConfigurationException;
import io.otedama.operator.LinkKind;
import java.net.URL;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Writes new links for a mail merge. */
public final class LinkExport {
    private static final Pattern URL = Pattern.compile("https?://[\\w.:\\[\\]-]+(/[\\w.~%/-]*)?");

    private final LinkKind kind;
    private final String dashboard;

    /**
     * @param url the dashboard's URL; empty for relative links
     * @throws ConfigurationException if it is malformed
     */
    public LinkExport(LinkKind kind, String url) {
        if (!url.isEmpty() && !URL.matcher(url).matches()) {
            throw new ConfigurationException(
                    "url", "is not the URL of a dashboard", "Use a form such as https://pool.example, without ? or #");
        }
        this.kind = kind;
        this.dashboard = url.replaceFirst("/$", "");
    }

    /** Returns the link of each account's secret, in name order. */
    public Map<String, String> links(Map<String, String> secrets) {
        Map<String, String> links = new TreeMap<>(secrets);
        links.replaceAll((name, secret) -> dashboard + kind.path(secret));
        return links;
    }

    /** Returns them as CSV. Neither a name nor a link can have a character that needs quotes. */
    public String csv(Map<String, String> secrets) {
        StringBuilder csv = new StringBuilder("name,link\r\n");
        links(secrets).forEach((name, link) -> csv.append(SpreadsheetText.escape(name) + "," + link + "\r\n"));
        return csv.toString();
    }
}
