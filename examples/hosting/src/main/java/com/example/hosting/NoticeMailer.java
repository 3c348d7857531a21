package com.example.hosting;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mail.MailException;
import org.springframework.mail.MailSender;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Sends each customer one e-mail with all new notices, so that a power cut does not cause one for every worker. */
@Component
@ConditionalOnProperty("spring.mail.host")
class NoticeMailer {
    private static final Logger LOG = LoggerFactory.getLogger(NoticeMailer.class);

    record Letter(String customer, String email, String text, long lastNotice) {}

    private final JdbcClient database;
    private final MailSender mail;
    private final String from;

    NoticeMailer(JdbcClient database, MailSender mail, @Value("${notices.from}") String from) {
        this.database = database;
        this.mail = mail;
        this.from = from;
    }

    @Scheduled(fixedDelayString = "${notices.interval:1m}")
    void sendNewNotices() {
        List<Letter> letters = database.sql("""
                SELECT customer, email, string_agg(text, char(10) ORDER BY id) AS text, max(id) AS last_notice
                FROM notices JOIN customers ON name = customer
                WHERE NOT mailed GROUP BY customer, email""").query(Letter.class).list();
        for (Letter letter : letters) {
            try {
                send(letter);
            } catch (MailException e) {
                LOG.warn("Failed to mail the notices of {}; will retry: {}", letter.customer(), e.getMessage());
            }
        }
    }

    private void send(Letter letter) {
        SimpleMailMessage message = new SimpleMailMessage();
        message.setFrom(from);
        message.setTo(letter.email());
        message.setSubject("Your mining account " + letter.customer());
        message.setText(letter.text());
        mail.send(message);
        database.sql("UPDATE notices SET mailed = TRUE WHERE customer = ? AND id <= ? AND NOT mailed")
                .params(letter.customer(), letter.lastNotice())
                .update();
    }
}
