package com.example.hosting;

import com.example.hosting.Customers.Customer;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import java.math.BigDecimal;
import java.security.Principal;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.databind.exc.MismatchedInputException;

/** The company's REST API. A customer's routes take the name from the login, so nobody can reach another's account. */
@RestController
class CustomerApi {
    record Login(String name, String password) {}

    record NewAddress(String address) {}

    record WatcherLink(String link) {}

    private final Customers customers;
    private final LedgerEntries ledger;
    private final Notices notices;
    private final PasswordEncoder passwords;

    CustomerApi(Customers customers, LedgerEntries ledger, Notices notices, PasswordEncoder passwords) {
        this.customers = customers;
        this.ledger = ledger;
        this.notices = notices;
        this.passwords = passwords;
    }

    @PostMapping("/customers")
    @ResponseStatus(HttpStatus.CREATED)
    Login signUp(@RequestBody Customer customer) {
        // The pool validates the name and the address.
        require(StringUtils.hasText(customer.name()), "name is required");
        require(StringUtils.hasText(customer.address()), "address is required");
        require(customer.email() != null && customer.email().matches("[^@\\s]+@[^@\\s]+"), "email is not valid");
        require(!customer.name().equals(Security.STAFF), "name is reserved");
        require(
                isPercentage(customer.commissionPercent()),
                "commissionPercent: must be 0 to 100, with at most two decimals");
        String password = UUID.randomUUID().toString();
        customers.signUp(customer, passwords.encode(password));
        return new Login(customer.name(), password);
    }

    @GetMapping("/me")
    Customer me(Principal login) {
        return customers.get(login.getName());
    }

    @PutMapping("/me/address")
    Customer changeAddress(Principal login, @RequestBody NewAddress change) {
        require(StringUtils.hasText(change.address()), "address is required");
        customers.changeAddress(login.getName(), change.address());
        return me(login);
    }

    @PostMapping("/me/watcher-link")
    WatcherLink newWatcherLink(Principal login) {
        return new WatcherLink(customers.newWatcherLink(login.getName()));
    }

    @GetMapping("/me/statement")
    List<LedgerEntries.Line> statement(Principal login) {
        return ledger.latest(login.getName());
    }

    @GetMapping("/me/notices")
    List<String> notices(Principal login) {
        return notices.latest(login.getName());
    }

    @ExceptionHandler
    ProblemDetail invalid(ConfigurationException e) {
        String detail = e.problems().stream().map(ConfigProblem::toString).collect(Collectors.joining(". "));
        return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, detail);
    }

    /** Spring's own response does not name the field. */
    @ExceptionHandler
    ProblemDetail unreadable(HttpMessageNotReadableException e) {
        String detail = e.getCause() instanceof MismatchedInputException mismatch
                        && !mismatch.getPath().isEmpty()
                ? mismatch.getPath().get(0).getPropertyName()
                        + ": is an unknown field, or has the wrong type. A commission is a number, in percent"
                : "The body is not valid JSON, or has a duplicate key";
        return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, detail);
    }

    private static boolean isPercentage(@Nullable BigDecimal value) {
        return value == null
                || (value.signum() >= 0
                        && value.compareTo(BigDecimal.valueOf(100)) <= 0
                        && value.stripTrailingZeros().scale() <= 2);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, problem);
        }
    }
}
